# The leader decides on safe_mode for n2 and is paused in that very instant, before its executor
# has sent anything. Twenty-five seconds later both go on where they were: whichever is first, the
# core that cancels or the executor that reads the clock once more, nothing is sent. The new
# leader has acted on the fault by then, under its own epoch.
include: ../lease.inc.yaml
name: between-decision-and-effect
description: R14, the executor reads the clock again and drops a late effect
tags: [pause, fencing]
duration: 120s
cluster: {config: {poll_interval: 5s, cooldowns: {safe_mode: 10s}}}
health: {n2: [{at: 25s, components: {radio: FAILED, power: FAILED}}]}
targets: {modes: {runs: safe_mode, heals: n2, takes: 200ms}}
timeline:
  - {when: action_started, for: 25s, pause: leader, as: old}
expect:
  - {event: executor_started, of: old, count: 0}
  - {target: modes, accepted: 1}
  - {result: success, action: safe_mode, count: 1}
always: [no_stale_effect, effect_epoch, one_terminal_record]
eventually: [leader_returns, faults_answered, intents_end]
