# The leader n2 becomes a learner, goes on leading, and loses contact with n3. With OpenRaft's
# default settings, its heartbeats keep n1 from voting for n3.
version: 2
include: ../scenario.yaml
seeds: 4
parameters:
  request: >-
    id <= 60 and {f = "transfer", key = "cluster", value = "n2"} or
    id >= 90 and id % 2 == 0 and {f = "remove", key = "cluster", value = "n2"} or
    {f = "write", key = "k1", value = id}
cluster:
  config:
    env: {QUORUM_PROBE: 0}
workload: {vary: false, until: 7s}
timeline:
  - {at: 6s, partition: [[n3], [n2]], one_way: true, until_progress: true}
lenient: true
expect_failure: majority_works
