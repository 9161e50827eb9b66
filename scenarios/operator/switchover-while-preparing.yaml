# A switchover between the preparation of an action and its start. Nothing is at a target, and nothing
# can begin any more: the leadership goes over at once, and does not wait for the action's timeout.
include: ../lease.inc.yaml
name: switchover-while-preparing
description: R12, a planned handover waits for what runs, and not for what was only prepared
tags: [operator, lease, recovery]
duration: 90s
targets: {modes: {runs: safe_mode}}
timeline:
  - {at: 28s, for: 1ms, pause: followers, as: heir}
  - {at: 29s, for: 1ms, pause: leader, as: old}
  - {at: 30s, trigger: safe_mode}
  - {at: 30005ms, switchover: heir}
expect:
  - {event: action_prepared, of: old, count: 1}
  - {event: action_started, of: old, count: 0}
  - {by: 33s, after: 30s, leader: heir}
  - {result: cancelled, action: safe_mode, of: old, count: 1}
  - {event: handover_refused, count: 0}
always: [effect_epoch, one_terminal_record]
eventually: [leader_returns, intents_end, leadership_stable]
