# The leader is paused, and the store dies and is back three seconds later with nothing: no record, no counter, no votes, no
# scripts. That must not shorten anybody's lease: nobody new leads before the voters' wait is over.
include: ../lease.inc.yaml
name: crash-without-persistence
description: R5, an empty store is no reason for an early lease
tags: [store, crash]
duration: 120s
store: {persistence: none}
timeline:
  - {at: 30s, for: 20s, pause: leader}
  - {at: 30s, for: 3s, store: crash}
expect:
  - {after: 30s, by: 42s, event: leader_elected, count: 0}
  - {by: 54s, after: 42s, leader: any}
  - {at: 110s, of: leader, state: {epoch: 2}}
eventually: [leader_returns, members_listed, leadership_stable]
