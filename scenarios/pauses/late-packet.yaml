# The effect has left the leader, and then the way to the target is cut for a minute: the packet
# arrives long after the leader has stepped down and its successor has acted. Nobody can call it
# back; the target refuses it, as it knows a higher epoch.
include: ../lease.inc.yaml
name: late-packet
description: R14, a target refuses an effect of an epoch below the highest that it knows
tags: [pause, partition, fencing]
duration: 150s
cluster: {config: {poll_interval: 5s, cooldowns: {safe_mode: 10s}}}
health: {n2: [{at: 25s, components: {radio: FAILED, power: FAILED}}]}
targets: {modes: {runs: safe_mode, heals: n2, takes: 200ms}}
timeline:
  - {when: executor_started, for: 60s, partition: [[leader], [modes]]}
  - {when: executor_started, then: 1ms, for: 25s, pause: leader}
expect:
  - {event: target_refused, count: 1}
  - {target: modes, accepted: 1}
  - {result: success, action: safe_mode, count: 1}
  - {result: unknown, action: safe_mode, count: 1}
always: [no_late_effect, no_stale_effect, effect_epoch, one_terminal_record]
eventually: [leader_returns, faults_answered, intents_end]
