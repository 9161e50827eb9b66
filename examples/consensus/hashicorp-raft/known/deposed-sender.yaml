# A leader stalls before it reads the entries for an append. Meanwhile its successor replaces them.
version: 2
include: ../scenario.yaml
seeds: 1..2
parameters:
  known_breaks: none
  request: '{f = "write", key = "k1", value = id}'
cluster:
  config:
    env: {SNAPSHOT_ENTRIES: 1000}
workload: {vary: false}
timeline:
  - {at: 2s, name: leader, as: old}
  - {at: 2s, partition: [[old], [followers]], for: 2s}
  - {after: 2s, when: code.entered, function: setupAppendEntries, of: old, stall: old, by: 5s}
lenient: true
expect_failure: {raft_sends_own_log: sometimes}
finding:
  format: 2
  scenario: hashicorp-raft
  property: raft_sends_own_log
  message: n1 sends entry 20 of term 3 as the deposed leader of term 2
