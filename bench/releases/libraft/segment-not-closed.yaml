# A sync fails while a segment is closed, and the node restarts later.
version: 2
include: system.inc.yaml
timeline:
  - {after: 3s, when: file.truncated, of: n1, path: open-1, for: 5ms, disk: error, on: n1, fails: syncs}
  - {at: 12s, for: 1s, stop: n1}
expect_failure: replicas_agree
