# A leader stalls just before it appends an entry. Meanwhile its successor's heartbeat raises its
# term, which the entry then gets.
version: 2
include: ../scenario.yaml
seeds: 22..27
parameters:
  request: '{f = "write", key = "k1", value = id}'
workload: {vary: false, concurrency: 1, every: 1ms..600ms, when: null}
timeline:
  - {at: 3s, name: leader, as: old}
  - {after: 3s, when: code.entered, function: dispatchLogs, stall: old, by: 3s}
  - {after: 3s, when: code.entered, function: dispatchLogs, partition: [[old], [followers]], for: 2s}
lenient: true
expect_failure: {raft_log_matching: sometimes}
finding:
  format: 4
  scenario: hashicorp-raft
  property: raft_log_matching
  message: n2 has other data in entry 24 of term 3 than was first stored there
