# The leader crashes while a cluster action runs; nobody is left to hear of its end. The next
# leader sees by the health whether the fault stands. The target has begun the first one, and does
# not begin that very attempt again.
version: 2
name: crash-while-acting
description: R14, an effect belongs to its epoch; the successor decides anew
tags: [recovery, cluster, crash]
seeds: 1..20
duration: 150s
cluster: {process: muster, nodes: 3, config: {poll_interval: 5s, cooldowns: {safe_mode: 10s}}}
health: {n2: [{at: 25s, components: {radio: FAILED, power: FAILED}}]}
targets: {modes: {runs: safe_mode, takes: 4s}}
timeline:
  - {when: target_started, then: 1s, for: 30s, crash: leader}
expect:
  - {by: 80s, after: 30s, event: action_started}
  - {target: modes, at_least: 2}
always: [effect_epoch, effect_once, no_stale_effect, one_terminal_record]
eventually: [leader_returns, faults_answered, intents_end]
