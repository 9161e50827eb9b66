# The leader of two voters removes itself, and restarts before the other has that entry. It has the
# longer log, but never campaigns again.
version: 2
include: ../scenario.yaml
parameters:
  request: >-
    id <= 90 and {f = "remove", key = "cluster", value = "n3"} or
    id <= 180 and {f = "transfer", key = "cluster", value = "n1"} or
    id <= 220 and {f = "remove", key = "cluster", value = "n1"}
cluster:
  config:
    events: {leaving: 'command=(?:RemoveServer|DemoteVoter) server-id=n1'}
workload: {vary: false}
timeline:
  - {when: leaving, partition: [[n1], [n2, n3]], for: 2s}
  - {when: leaving, then: 1s, crash: n1, for: 100ms}
lenient: true
expect_failure: recovery
finding:
  format: 4
  scenario: hashicorp-raft
  property: recovery
  message: >-
    waited 122 s after the last fault, and replicas_catch_up does not hold: no leader since the
    last one was asked to remove itself
