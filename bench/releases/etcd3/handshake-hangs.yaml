# etcd loses power after it accepts a connection, and before it answers.
version: 2
include: system.inc.yaml
timeline:
  - {at: 2s, for: 1s, pause: etcd}
  - {at: 2s, reset: n1}
  - {at: 2900ms, for: 200ms, crash: etcd}
expect_failure: nobody_is_stuck
