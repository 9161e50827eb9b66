# The disk of n2 recovers between the poll that shows an empty Redis and its campaign.
include: restart-on-empty-store.inc.yaml
name: restart-with-late-sync
description: R1, a restarted member waits out a lost lease, however late its files are synced
timeline:
  - {at: 0s, pause: n2, for: 4s}
  - {at: 40s, pause: n1}
  - {at: 40s, store: flushall}
  - {at: 40s, for: 1s, disk: error, of: n2}
  - {at: 40s, for: 600ms, crash: n2}
expect: [{after: 46s, by: 50s, event: leader_elected}]
