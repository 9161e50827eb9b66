# The master dies with what its replica has not got yet: the first leader's record, the counter, all. The promoted replica is
# empty. The leader is paused, so it cannot restore its record; the next one gets epoch 2.
include: ../lease.inc.yaml
name: failover-lost-record
description: R2, a failover to a lagging replica gives no epoch twice
tags: [store, failover]
duration: 120s
store: {replicas: 1, lag: 20s}
timeline:
  - {at: 19s, for: 20s, pause: leader}
  - {at: 19s, store: failover}
expect:
  - {by: 45s, after: 30s, leader: any}
  - {at: 110s, of: leader, state: {epoch: 2}}
always: [promise_only_rises]
eventually: [leader_returns, members_listed, leadership_stable]
