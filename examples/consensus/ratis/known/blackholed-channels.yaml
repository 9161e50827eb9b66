# A firewall drops the state of all connections. Requests time out, but their gRPC channels stay in
# use.
version: 2
include: ../scenario.yaml
parameters:
  request: '{f = "write", key = "k1", value = id}'
workload: {vary: false, concurrency: 1, every: 2s}
timeline:
  - {at: 3s, reset: all, silent: true}
lenient: true
expect_failure: recovery
finding:
  format: 4
  scenario: ratis
  property: recovery
  message: >-
    waited 122 s after the last fault, and replicas_catch_up does not hold: a node still sends on a
    dead connection
