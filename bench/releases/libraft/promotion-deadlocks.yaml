# The entry that promotes the second voter does not reach it.
version: 2
include: system.inc.yaml
cluster:
  config: {env: {VOTERS: 1, RECONFIGURE: 1}}
timeline:
  - {at: 540ms, for: 3s, partition: [[n1], [n2]]}
  - {at: 3s, reset: n1}
expect_failure: replicas_progress
