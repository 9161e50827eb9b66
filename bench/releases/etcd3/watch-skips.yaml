# The connection breaks again after the watch is restored, and before its replay.
version: 2
include: scenario-watch.yaml
timeline:
  - {at: 2s, for: 1s, partition: [[n1], [etcd]]}
  - {at: 3s, reset: n1}
  - {after: 3s, when: watching, of: n1, reset: n1}
expect_failure: watch_is_complete
