# n3 is down, and is the target of a transfer just after it was added.
version: 2
include: ../scenario.yaml
seeds: 2..5
parameters:
  known_breaks: raft_read_quorum.non_voters
  request: >-
    {f = id < 60 and "remove" or id < 90 and "add" or "transfer", key = "cluster", value = "n3"}
workload: {vary: false}
timeline:
  - {at: 1ms, crash: n3, for: 8s}
lenient: true
expect_failure: {raft_handover: sometimes}
finding:
  format: 4
  scenario: hashicorp-raft
  property: raft_handover
  message: n1 hands over to the new voter n3, which lacks entry 4
