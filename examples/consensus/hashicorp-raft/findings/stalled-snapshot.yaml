# A connection is dropped silently while a follower receives a large snapshot on it. The follower's
# main loop waits for the rest, without a deadline.
version: 2
include: ../scenario.yaml
seeds: 1
parameters:
  request: '{f = "write", key = "k1", value = id}'
cluster:
  config:
    env: {SNAPSHOT_PADDING: 600000}
workload: {vary: false, until: 6s}
timeline:
  - {at: 1ms, crash: n3, for: 6s}
  - {after: 6s, when: file.created, path: state.bin, of: n3, reset: n3, silent: true}
lenient: true
expect_failure: recovery
