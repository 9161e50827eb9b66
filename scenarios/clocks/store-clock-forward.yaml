# The store's clock leaps an hour ahead while the leader is paused, so its record and everybody's votes expire at once.
# Nobody else may lead before the voters' lease on their own clocks is over, whatever the store says.
include: ../lease.inc.yaml
name: store-clock-forward
description: R5, a record that ends early gives nobody an early lease
tags: [clock, store]
duration: 120s
timeline:
  - {at: 30s, for: 20s, pause: leader}
  - {at: 30s, clock: store, step: +1h}
expect:
  - {after: 30s, by: 42s, event: leader_elected, count: 0}
  - {by: 52s, after: 42s, leader: any}
eventually: [leader_returns, members_listed, leadership_stable]
