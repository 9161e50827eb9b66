# An isolated leader appends 40 entries, and then gets a snapshot that ends among them. It rejects
# whatever follows the snapshot, because it looks for the previous entry only in its log.
version: 2
include: ../scenario.yaml
parameters:
  known_breaks: raft_snapshot_clears_log raft_sends_own_log.deposed
  request: >-
    (id <= 120 or id % 11 == 0) and {f = "write", key = "k" .. id, value = id} or
    {f = "add", key = "cluster", value = "n1"}
workload: {vary: false, concurrency: 40, every: 400ms, from: 3s, until: 7s}
timeline:
  - {at: 3390ms, name: leader, as: old}
  - {at: 3390ms, partition: [[old], [followers]], for: 1s}
  - {at: 4s, crash: old, for: 5s}
lenient: true
expect_failure: no_snapshot_loop
finding:
  format: 4
  scenario: hashicorp-raft
  property: no_snapshot_loop
  message: n1 has installed the same snapshot 100 times
