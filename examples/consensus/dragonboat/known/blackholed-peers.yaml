# A firewall drops the state of all connections. Dragonboat only writes to those that it has opened,
# and so keeps using them until TCP gives up or the send buffer is full.
version: 2
include: ../scenario.yaml
parameters:
  request: '{f = "read", key = "k1"}'
workload: {vary: false}
timeline:
  - {at: 3s, reset: all, silent: true}
lenient: true
expect_failure: recovery
finding:
  format: 4
  scenario: dragonboat
  property: recovery
  message: >-
    waited 129 s after the last fault, and replicas_catch_up does not hold: a node still sends on a
    dead connection
