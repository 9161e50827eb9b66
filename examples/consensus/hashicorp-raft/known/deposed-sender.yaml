# n3 is down. A leader's retry for it comes after a transfer, and has the successor's entries.
version: 2
include: ../scenario.yaml
seeds: 1..2
parameters:
  known_breaks: none
  request: '{f = "transfer", key = "cluster", value = "n" .. id % 2 + 1}'
cluster:
  config:
    env: {SNAPSHOT_ENTRIES: 1000}
workload: {vary: false, when: null}
timeline:
  - {at: 1ms, crash: n3, for: 8s}
lenient: true
expect_failure: {raft_sends_own_log: sometimes}
finding:
  format: 4
  scenario: hashicorp-raft
  property: raft_sends_own_log
  message: n1 sends entry 20 of term 3 as the deposed leader of term 2
