# An operator restores a dump that was made in the first leader's time, while the third leader is paused. Record, counter
# and votes are of the past. The old epochs are never used again, as the voters promise only what is higher.
include: ../lease.inc.yaml
name: older-dump
description: R2 and R3, an older state of the store brings no epoch back
tags: [store, restore]
duration: 210s
timeline:
  - {at: 30s, store: dump}
  - {at: 40s, stop: leader, as: first}
  - {at: 45s, restart: first}
  - {at: 70s, stop: leader, as: second}
  - {at: 75s, restart: second}
  - {at: 110s, for: 20s, pause: leader}
  - {at: 110s, store: restore}
expect:
  - {at: 109s, of: leader, state: {epoch: 3}}
  - {by: 160s, after: 111s, leader: any}
  - {at: 200s, of: leader, state: {epoch: 4}}
always: [promise_only_rises]
eventually: [leader_returns, members_listed, leadership_stable]
