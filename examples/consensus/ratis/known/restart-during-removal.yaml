# With this seed, the workload asks the leader to remove itself, and no node leads afterward.
version: 2
include: ../scenario.yaml
seeds: 1
cluster:
  config:
    env: {SNAPSHOT_ENTRIES: 4, TRAILING_ENTRIES: 1, SNAPSHOT_PADDING: 0, BATCH_ENTRIES: 64, PRE_VOTE: 1}
timeline:
  - {at: 3s, partition: [[leader], [followers]], until_progress: true}
schedule:
  - {at: 2.401s, seed: 1}
lenient: true
expect_failure: recovery
finding:
  format: 4
  scenario: ratis
  property: recovery
  message: >-
    waited 120 s after the last fault, and replicas_catch_up does not hold: no leader since the last
    one was asked to remove itself
