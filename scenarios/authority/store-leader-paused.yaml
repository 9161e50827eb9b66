# The leader stands still for longer than its lease while an action waits for it. Another leads when
# the TTL has ended, and what the former leader does when it wakes is refused.
version: 2
name: store-leader-paused
description: R13 and R14, also where the store is the authority a stall ends what rests on the lease
tags: [authority, pause]
seeds: 1..20
duration: 100s
cluster: {nodes: 3, config: {authority: store}}
targets: {safe: {runs: safe_mode}}
timeline:
  - {at: 30s, pause: leader, as: old, for: 20s}
  - {at: 49s, trigger: safe_mode, on: old}
  - {at: 60s, trigger: safe_mode}
expect:
  - {by: 49s, after: 30s, leader: {not: old}}
  - {at: 99s, leader: {not: old}}
  - {target: safe, accepted: 1}
always: [one_leader_per_epoch, one_valid_lease, effect_epoch]
eventually: [leader_returns, members_listed]
