# The leader has an action under way that takes long when it loses the store, and with it the
# lease. It steps down and gives the action up; that is the one end which the intent has. Its
# successor sees the fault and acts itself, when the cooldown that it has inherited is over.
version: 2
name: action-outlasts-the-lease
description: R14, stepping down cancels what runs under the lease
tags: [recovery, partition]
seeds: 1..20
duration: 110s
cluster:
  nodes: 3
  config: {poll_interval: 5s, cooldowns: {safe_mode: 10s}, recovery_actions: {safe_mode: {timeout: 60s}}}
health:
  n1: [{at: 30s, failed_components: 2}]
  n2: [{at: 30s, failed_components: 2}]
  n3: [{at: 30s, failed_components: 2}]
targets: {safety: {runs: safe_mode, takes: 40s}}
timeline:
  - {at: 42s, for: 30s, partition: [[leader], [store]]}
expect:
  - {by: 60s, result: cancelled, action: safe_mode, count: 1}
  - {by: 100s, target: safety, accepted: 2}
always: [one_terminal_record, effect_epoch, no_late_effect, no_stale_effect]
eventually: [intents_end]
