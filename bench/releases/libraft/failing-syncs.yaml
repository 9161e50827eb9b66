# A sync fails while the third segment is created.
version: 2
include: system.inc.yaml
timeline:
  - {when: file.created, of: n1, path: open-3, for: 10ms, disk: error, on: n1, fails: syncs, files: state}
expect_failure: replicas_progress
