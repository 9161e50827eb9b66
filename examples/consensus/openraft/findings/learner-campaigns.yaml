# n3 becomes a learner, and then gets the leadership again and again.
version: 2
include: ../scenario.yaml
seeds: 2
parameters:
  known_breaks: none
  request: >-
    id >= 60 and {f = "transfer", key = "cluster", value = id % 2 == 0 and "n3" or "n1"} or
    id % 2 == 0 and {f = "remove", key = "cluster", value = "n3"} or {f = "read", key = "k1"}
workload: {vary: false}
lenient: true
expect_failure: raft_only_voters_campaign
