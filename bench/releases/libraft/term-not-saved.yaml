# A follower cannot write its term when a new leader sends entries.
version: 2
include: system.inc.yaml
timeline:
  - {at: 2100ms, name: leader, as: old}
  - {at: 2100ms, for: 4s, crash: follower, as: late}
  - {at: 2100ms, for: 100ms, crash: old}
  - {after: 6s, when: net.opened, of: late, for: 1s, disk: read_only, on: late}
expect_failure: service_runs
