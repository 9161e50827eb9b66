# A partitioned leader that has served a read since its last commit serves more without asking a
# quorum.
version: 2
include: ../scenario.yaml
seeds: 1..3
parameters:
  request: 'id % 5 == 0 and {f = "write", key = "k1", value = id} or {f = "read", key = "k1"}'
workload: {vary: false, concurrency: 12}
timeline:
  - {at: 2s, partition: [[leader], [followers]], for: 2s}
  - {at: 5s, partition: [[leader], [followers]], for: 2s}
  - {at: 8s, partition: [[leader], [followers]], for: 2s}
lenient: true
expect_failure: {linearizable: sometimes}
finding:
  format: 4
  scenario: ratis
  property: linearizable
  message: >-
    no order of the operations explains n2 read "k1" -> 136
