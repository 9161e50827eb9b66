# A switchover while an action runs under the lease: it is let end, and nothing else begins. Only
# then the leadership goes over, and the successor answers the next fault: after the cooldown, which
# it counts from its takeover, as it need not know of the end.
include: ../lease.inc.yaml
name: switchover-drains
description: R12, a planned handover drains what runs under the lease
tags: [operator, lease, recovery]
duration: 90s
cluster: {config: {poll_interval: 5s, cooldowns: {safe_mode: 10s}}}
targets: {modes: {runs: safe_mode, takes: 6s}}
timeline:
  - {at: 28s, for: 1ms, pause: followers, as: heir}
  - {at: 29s, for: 1ms, pause: leader, as: old}
  - {at: 30s, trigger: safe_mode}
  - {at: 31s, switchover: heir}
  - {at: 32s, trigger: safe_mode}
  - {at: 50s, trigger: safe_mode}
expect:
  - {during: [31s, 36s], leader: old}
  - {by: 39s, after: 36s, leader: heir}
  - {result: skipped_not_leader, action: safe_mode, of: old, count: 1}
  - {result: success, action: safe_mode, of: old, count: 1}
  - {result: success, action: safe_mode, of: heir, count: 1}
  - {event: out.cancel, count: 0}
always: [effect_epoch, one_terminal_record]
eventually: [leader_returns, intents_end, leadership_stable]
