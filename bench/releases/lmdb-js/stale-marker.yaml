# A slow sync lets two asynchronous commits overlap, after a synchronous one.
version: 2
include: scenario-mixed.yaml
seeds: 1
timeline:
  - {at: 768ms, stall: n1, call: sync, by: 50ms}
  - {when: file.synced, after: 768ms, crash: n1, for: 100ms}
expect_failure: no_lost_items
