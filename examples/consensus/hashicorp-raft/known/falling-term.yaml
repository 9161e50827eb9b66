# n3 stalls just before it stores a new term. Meanwhile a heartbeat makes it store a later one.
version: 2
include: ../scenario.yaml
seeds: 1..2
parameters:
  request: '{f = "transfer", key = "cluster", value = "n" .. id % 2 + 1}'
workload: {vary: false, when: null}
timeline:
  - {after: 2s, when: code.entered, line: 'raft.go:2143', of: n3, stall: n3, by: 2s}
lenient: true
expect_failure: {raft_vote_kept: sometimes}
finding:
  format: 4
  scenario: hashicorp-raft
  property: raft_vote_kept
  message: n3 stores term 6 after term 7
