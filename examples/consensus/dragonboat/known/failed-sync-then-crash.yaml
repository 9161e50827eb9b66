# As crash-during-recovery.yaml, but the log ends in zeros because a sync has failed.
version: 2
include: ../scenario.yaml
seeds: 2..6
parameters:
  request: '{f = "write", key = "k1", value = id}'
workload: {vary: false}
timeline:
  - {at: 1500ms, disk: error, fails: syncs, on: n1, for: 500ms}
  - {after: 2s, when: file.created, path: MANIFEST-*, of: n1, crash: n1, for: 50ms}
lenient: true
expect_failure: {service_runs: sometimes}
finding:
  format: 4
  scenario: dragonboat
  property: service_runs
  message: >-
    n1 exited with status 2 by itself; its last error: panic: pebble: error when replaying WAL:
    pebble/record: zeroed chunk
