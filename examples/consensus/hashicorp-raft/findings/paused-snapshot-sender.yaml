# The leader is paused while it sends a large snapshot. The follower's main loop waits for the rest,
# so the third node cannot get its vote.
version: 2
include: ../scenario.yaml
seeds: 1
parameters:
  request: '{f = "write", key = "k1", value = id}'
cluster:
  config:
    env: {SNAPSHOT_PADDING: 2000000}
workload: {vary: false, until: 6s}
timeline:
  - {at: 1ms, crash: n3, for: 4s}
  - {after: 4s, when: file.created, path: state.bin, of: n3, pause: leader, until_progress: true}
lenient: true
expect_failure: majority_works
