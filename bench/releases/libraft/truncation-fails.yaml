# A deposed leader has no space to drop its uncommitted entries, and restarts later.
version: 2
include: system.inc.yaml
timeline:
  - {at: 3s, name: leader, as: old}
  - {at: 3s, for: 3s, partition: [[leader], [followers]]}
  - {at: 6s, reset: all}
  - {after: 6s, when: file.renamed, of: old, for: 50ms, disk: full, on: old}
  - {at: 9s, for: 100ms, crash: old, disk: cached}
expect_failure: replicas_agree
