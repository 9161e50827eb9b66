# n3's transport stalls on a snapshot request. It is installed after its retry and a removal.
version: 2
include: ../scenario.yaml
seeds: 2..5
parameters:
  request: >-
    id <= 50 and {f = "write", key = "k1", value = id} or
    id <= 150 and {f = "read", key = "k1"} or
    {f = "remove", key = "cluster", value = context.node == "n1" and "n2" or "n1"}
cluster:
  config:
    env: {SNAPSHOT_ENTRIES: 4, TRAILING_ENTRIES: 1}
workload: {vary: false}
timeline:
  - {at: 1ms, crash: n3, for: 4s}
  - {after: 4s, when: code.entered, line: 'net_transport.go:707', of: n3, stall: n3, by: 4s}
lenient: true
expect_failure: {raft_config_from_log: sometimes}
finding:
  format: 4
  scenario: hashicorp-raft
  property: raft_config_from_log
  message: n3 goes back to the voters of a snapshot, although it has a change up to entry 20
