# The power fails while Bolt writes the first four pages of a new file.
version: 2
include: ../scenario.yaml
seeds: 7..12
workload: {vary: false}
timeline:
  - {when: file.written, path: raft.db, of: n3, crash: all, disk: torn, for: 100ms}
lenient: true
expect_failure: {service_runs: sometimes}
finding:
  format: 4
  scenario: hashicorp-raft
  property: service_runs
  message: >-
    n2 exited with status 2 by itself; its last error: fatal error: fault
