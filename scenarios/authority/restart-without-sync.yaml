# n2 can read the epoch from its disk, but never sync it.
include: restart-on-empty-store.inc.yaml
name: restart-without-sync
description: R2, an epoch on disk counts even if the disk cannot be synced
timeline:
  - {at: 10s, pause: n2, for: 15s}
  - {at: 10s, store: flushall}  # n1 gets the epoch that a member without memory would get
  - {at: 40s, pause: n1}
  - {at: 40s, store: flushall}
  - {at: 40s, disk: error, of: n2}
  - {at: 40s, for: 600ms, crash: n2}
expect: [{after: 46s, by: 50s, event: leader_elected}]
