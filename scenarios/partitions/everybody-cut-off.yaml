# Nobody reaches the store for half a minute. Nobody leads after renew_deadline, everybody says that
# the store is lost, and one leader is back within the bound once it answers.
include: ../lease.inc.yaml
name: everybody-cut-off
description: R11, no store, no leader; and it comes back without help
tags: [partition, store]
duration: 120s
timeline:
  - {at: 30s, for: 30s, partition: [[all], [store]]}
expect:
  - {during: [46s, 60s], leader: none}
  - {event: store_lost, count: 3}
  - {event: store_back, count: 3}
  - {by: 82s, after: 60s, leader: any}
eventually: [leader_returns, members_listed, leadership_stable]
