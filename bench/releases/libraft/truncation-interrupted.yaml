# A deposed leader dies while it drops its uncommitted entries.
version: 2
include: system.inc.yaml
timeline:
  - {at: 3s, for: 3s, partition: [[leader], [followers]]}
  - {at: 6s, reset: all}
  - {after: 6s, when: file.renamed, path: 'tmp-*', for: 100ms, crash: all, disk: cached}
expect_failure: service_runs
