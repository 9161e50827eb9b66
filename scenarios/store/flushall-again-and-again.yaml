# The store is flushed every five seconds for a minute. Whatever the nodes write is gone again; no
# epoch is ever given twice, and when it ends a leader is there within the bound.
include: ../lease.inc.yaml
name: flushall-again-and-again
description: R2 and R3, no epoch is given twice, however often the store forgets
tags: [store, loss]
duration: 180s
timeline:
  - {at: 30s, for: 20s, pause: leader}
  - {at: 30s, store: flushall}
  - {at: 35s, store: flushall}
  - {at: 40s, store: flushall}
  - {at: 45s, store: flushall}
  - {at: 45600ms, store: flushall}
  - {at: 46s, store: flushall}
  - {at: 50s, store: flushall}
  - {at: 55s, store: flushall}
  - {at: 60s, store: flushall}
  - {at: 65s, store: flushall}
  - {at: 70s, store: flushall}
  - {at: 75s, store: flushall}
  - {at: 80s, store: flushall}
  - {at: 85s, store: flushall}
expect:
  - {by: 107s, after: 30s, event: leader_elected}
  - {by: 107s, after: 85s, leader: any}
eventually: [leader_returns, members_listed, leadership_stable]
