# A deposed leader gets a snapshot while it still waits to save its own.
version: 2
include: system.inc.yaml
duration: 24s
timeline:
  - {at: 4s, disk: full, on: leader}
  - {at: 6s, for: 10s, partition: [[leader], [followers]]}
  - {at: 16s, reset: all}
expect_failure: replicas_agree
