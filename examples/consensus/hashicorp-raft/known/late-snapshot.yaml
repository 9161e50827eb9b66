# A follower's transport stalls on a snapshot request. The leader times out and sends a newer
# snapshot, which the old one then replaces.
version: 2
include: ../scenario.yaml
seeds: 1
parameters:
  request: '{f = "write", key = "k1", value = id}'
workload: {vary: false}
timeline:
  - {at: 1ms, crash: n3, for: 3s}
  - {after: 3s, when: code.entered, line: 'net_transport.go:707', of: n3, stall: n3, by: 2300ms}
lenient: true
expect_failure: raft_no_rollback
finding:
  format: 4
  scenario: hashicorp-raft
  property: raft_no_rollback
  message: n3 restores a snapshot of 10 writes after it has applied 20
