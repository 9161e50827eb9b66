# n2 has read the epoch, but its disk never took it.
include: restart-on-empty-store.inc.yaml
name: restart-before-epoch-is-stored
description: R1, only a member with a new disk takes an empty store for a new cluster
timeline:
  - {at: 0s, partition: [[n2], [store]], for: 4s}
  - {at: 1s, for: 39500ms, disk: read_only, of: n2}
  - {at: 40s, pause: n1}
  - {at: 40s, store: flushall}
  - {at: 40s, for: 600ms, crash: n2}
expect: [{after: 46s, by: 50s, event: leader_elected}]
