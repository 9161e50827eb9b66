# The leader stands still for longer than the lock lives, while an action waits for it. When it wakes its
# time is up by its own clock, and it says so before it does anything. (A leader of the origin's own
# code goes on until its next renewal: no scenario can promise anything of it.)
include: astra.inc.yaml
name: astra-leader-paused
description: R13, a stall ends what rests on the lock
targets: {safe: {runs: safe_mode}}
timeline:
  - {at: 30s, pause: leader, as: old, for: 40s}
  - {at: 69s, trigger: safe_mode, on: old}
  - {at: 80s, trigger: safe_mode}
expect:
  - {by: 69s, after: 31s, leader: {not: old}}
  - {at: 119s, leader: {not: old}}
  - {event: leader_lost, count: 1}
  - {target: safe, accepted: 1}
always: [one_valid_lease, one_leader_per_epoch, effect_epoch]
eventually: [leader_returns]
