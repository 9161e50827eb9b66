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
expect_failure: service_runs
finding:
  format: 2
  scenario: hashicorp-raft
  property: service_runs
  message: 'n3 exited with status 2 by itself; its last error: panic: log not found'
