# The action outlasts two leases, because each renewal extends it. Then the leader's daemon hangs,
# and cannot cancel it. Its guard does, before the next leader is elected.
version: 2
name: action-of-a-hung-leader
description: R14, a cluster action lasts as long as its leader's lease, and no longer
tags: [recovery]
seeds: 1..10
duration: 110s
cluster:
  nodes: 3
  config: {poll_interval: 2s, recovery_actions: {safe_mode: {timeout: 5m}}}
targets: {safety: {runs: safe_mode, takes: 4m}}
timeline:
  - {at: 30s, health: {all: {failed_components: 2}}}
  - {at: 65s, pause: leader, for: 35s}
expect:
  - {by: 65s, event: target_started, count: 1}
  - {by: 65s, event: target_ended, count: 0}
  - {by: 79900ms, event: target_ended, count: 1}
  - {by: 105s, result: cancelled, action: safe_mode, count: 1}
always: [one_terminal_record, effect_epoch]
