# A follower returns while the leader cleans up after the first snapshot of a new term.
version: 2
include: system.inc.yaml
timeline:
  - {at: 3s, for: 14s, stop: follower}
  - {at: 10s, for: 100ms, stop: leader}
  - {at: 16s, for: 8s, stall: all, by: 3s, call: remove}
expect_failure: service_runs
