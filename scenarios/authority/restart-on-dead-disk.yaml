# The disk of n2 has never worked, so it looks new at every start.
include: restart-on-empty-store.inc.yaml
name: restart-on-dead-disk
description: R1, a member without a working disk does not take an empty store for a new cluster
timeline:
  - {at: 0s, pause: n2, for: 4s}
  - {at: 0s, disk: error, of: n2}
  - {at: 40s, pause: n1}
  - {at: 40s, store: flushall}
  - {at: 40s, for: 600ms, crash: n2}
expect: [{after: 46s, by: 50s, event: leader_elected}]
