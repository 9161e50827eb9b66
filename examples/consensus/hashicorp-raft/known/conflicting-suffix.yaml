# An isolated leader appends 40 entries, and then gets a snapshot that ends among them. It keeps the
# rest.
version: 2
include: ../scenario.yaml
parameters:
  request: >-
    (id <= 120 or id % 11 == 0) and {f = "write", key = "k" .. id, value = id} or
    {f = "add", key = "cluster", value = "n1"}
workload: {vary: false, concurrency: 40, every: 400ms, from: 3s, until: 7s}
timeline:
  - {at: 3390ms, name: leader, as: old}
  - {at: 3390ms, partition: [[old], [followers]], for: 1s}
  - {at: 4s, crash: old, for: 5s}
lenient: true
expect_failure: raft_snapshot_clears_log
finding:
  format: 4
  scenario: hashicorp-raft
  property: raft_snapshot_clears_log
  message: n1 keeps entry 60, which conflicts with its snapshot
