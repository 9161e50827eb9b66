# n1 demotes the only other voter, and crashes before it has stored that entry.
version: 2
include: scenario-members.yaml
seeds: 4
timeline:
  - {at: 2600ms, for: 150ms, disk: slow, on: n1, latency: 1s}
  - {at: 2750ms, for: 100ms, crash: n1}
expect_failure: replicas_progress
