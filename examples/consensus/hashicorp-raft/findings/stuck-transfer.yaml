# Transfers to the unreachable n3 time out, and the leader n1 steps down during one. When it leads
# again, it refuses every write.
version: 2
include: ../scenario.yaml
seeds: 1..4
parameters:
  request: >-
    (id <= 50 or id > 200) and {f = "transfer", key = "cluster", value = "n1"} or
    id <= 110 and {f = "write", key = "k1", value = id} or
    {f = "transfer", key = "cluster", value = "n3"}
workload: {vary: false}
timeline:
  - {at: 2500ms, partition: [[n3], [n1, n2]], for: 4500ms}
  - {at: 5500ms, pause: n2, for: 1s}
lenient: true
expect_failure: {recovery: sometimes}
