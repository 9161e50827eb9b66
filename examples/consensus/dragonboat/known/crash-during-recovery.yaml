# A node is killed while Pebble reuses a log file, and again when its recovery has created the next
# one.
version: 2
include: ../scenario.yaml
parameters:
  request: '{f = "write", key = "k1", value = id}'
workload: {vary: false, concurrency: 3, every: 1ms..600ms, when: null}
timeline:
  - {when: file.renamed, path: "*.log", of: n2, then: 300ms, crash: n2, disk: cached, for: 50ms}
  - {after: 1s, when: file.created, path: MANIFEST-*, of: n2, crash: n2, disk: cached, for: 50ms}
lenient: true
expect_failure: service_runs
finding:
  format: 4
  scenario: dragonboat
  property: service_runs
  message: >-
    n2 exited with status 2 by itself; its last error: panic: pebble: error when replaying WAL:
    pebble/record: invalid chunk
