# An operator restores a dump that was made in the first leader's time, while a much later leader is paused. Record, counter
# and votes are of the past. The old epochs are never used again, as the voters promise only what is higher.
include: ../lease.inc.yaml
name: older-dump
description: R2 and R3, an older state of the store brings no epoch back
tags: [store, restore]
duration: 280s
timeline:
  - {at: 30s, store: dump}
  - {at: 40s, stop: leader, as: first}
  - {at: 45s, restart: first}
  - {at: 70s, stop: leader, as: second}
  - {at: 75s, restart: second}
  - {at: 80s, every: 16s, count: 6, step_down: leader}
  - {at: 180s, for: 20s, pause: leader}
  - {at: 180s, store: restore}
expect:
  - {at: 179s, of: leader, state: {epoch: 9}}
  - {by: 230s, after: 181s, leader: any}
  - {at: 270s, of: leader, state: {epoch: 10}}
always: [promise_only_rises]
eventually: [leader_returns, members_listed, leadership_stable]
