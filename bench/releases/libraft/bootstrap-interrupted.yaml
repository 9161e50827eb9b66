# The nodes die between the two steps of `raft_bootstrap`.
version: 2
include: system.inc.yaml
lenient: true
timeline:
  - {when: file.created, path: 'tmp-*', for: 100ms, crash: all, disk: cached}
expect_failure: replicas_progress
