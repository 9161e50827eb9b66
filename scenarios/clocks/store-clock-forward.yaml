# The store's clock leaps an hour ahead: the leader's record and everybody's votes expire at once.
# The leader finds its record gone and steps down; nobody else may lead before the voters' lease
# on their own clocks is over, whatever the store says.
include: ../lease.inc.yaml
name: store-clock-forward
description: R5, a record that ends early gives nobody an early lease
tags: [clock, store]
duration: 120s
timeline:
  - {at: 30s, clock: store, step: +1h}
expect:
  - {by: 33s, event: leader_lost}
  - {during: [34s, 42s], leader: none}
  - {by: 52s, after: 42s, leader: any}
eventually: [leader_returns, members_listed, leadership_stable]
