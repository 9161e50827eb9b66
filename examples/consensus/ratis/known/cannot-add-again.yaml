# A leader is elected again while it removes n3, and can then never add n3 back.
version: 2
include: ../scenario.yaml
parameters:
  request: >-
    id <= 25 and {f = "transfer", key = "cluster", value = "n2"} or
    {f = "remove", key = "cluster", value = "n3"}
workload: {vary: false, concurrency: 1}
cluster:
  config:
    events: {removing: startSetConfiguration}
timeline:
  - {when: removing, partition: [[n2], [n1]], for: 3s}
  - {when: removing, partition: [[n3], [n1, n2]], for: 7s}
lenient: true
expect_failure: recovery
finding:
  format: 4
  scenario: ratis
  property: recovery
  message: >-
    waited 122 s after the last fault, and replicas_catch_up does not hold: n1 does not have n3
    among its `voters`
