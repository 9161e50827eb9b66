# The target has begun when the way to it is cut for all members, and it stays cut until the action's timeout.
# Whether it was done nobody can tell: the record says unknown, and it is not tried again before
# its cooldown.
version: 2
name: target-out-of-reach
description: an outcome that nobody knows is recorded as unknown
tags: [recovery, cluster, partition]
seeds: 1..20
duration: 120s
cluster: {process: muster, nodes: 3, config: {poll_interval: 5s}}
health: {n2: [{at: 25s, components: {radio: FAILED, power: FAILED}}]}
targets: {modes: {runs: safe_mode, takes: 3s}}
timeline:
  - {when: target_started, for: 30s, partition: [[all], [modes]]}
expect:
  - {result: unknown, action: safe_mode, count: 1}
  - {result: skipped_cooldown, action: safe_mode, at_least: 1}
  - {target: modes, accepted: 1}
  - {event: leader_lost, count: 0}
always: [one_terminal_record, effect_once]
eventually: [faults_answered, intents_end]
