# Found by muster explore: service_runs
# n1 exited with status 1 by itself; its last error: [Error: Data Corruption Error: Corrupt database file: computed checksum 16337031937000617501 does not match stored checksum 10278892368489066206 in block at location 12288]
version: 2
name: scenario-checkpoints-1
include: scenario-checkpoints.yaml
seeds: 2
timeline:
  - {when: file.written, of: n1, after: 1s, nth: 7, crash: n1, disk: torn, for: 100ms}
expect_failure: service_runs
