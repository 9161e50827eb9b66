# This breaks the assumption consistent_store: see docs/musterd/guarantees.md. A lease is granted while the other member
# is down, and Redis returns to a backup in which the last lease is released.
version: 2
name: store-rolls-back
description: a store that rolls back behind an unread lease gives its epoch out again (a limit)
tags: [authority, loss]
seeds: 1..20
duration: 90s
cluster: {nodes: 2, voters: 2, config: {authority: store}}
timeline:
  - {at: 20s, stop: all}
  - {at: 22s, store: dump}
  - {at: 23s, restart: n1}
  - {at: 45s, crash: n1}
  - {at: 46s, store: restore}
  - {at: 47s, restart: n2}
expect_failure: one_leader_per_epoch
