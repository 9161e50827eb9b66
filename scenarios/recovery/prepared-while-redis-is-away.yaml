# The leader cannot reach Redis when it falls ill. It prepares safe mode, can tell nobody, and gives it up with its lease. The
# action never ran, so it costs no cooldown: whoever leads next enters safe mode.
version: 2
name: prepared-while-redis-is-away
description: recovery, an action that was never handed out costs no cooldown
tags: [recovery, cooldown]
seeds: 1..20
duration: 130s
cluster: {nodes: 3, config: {poll_interval: 10s}}
network: {latency: 1ms..5ms}
targets: {modes: {runs: safe_mode, takes: 500ms}}
timeline:
  - {at: 48s, for: 12s, partition: [[leader], [store]]}
  - {at: 49s, health: {n1: {failed_components: 3}, n2: {failed_components: 3}, n3: {failed_components: 3}}}
expect:
  - {by: 62s, result: cancelled, action: safe_mode, at_least: 1}
  - {by: 95s, target: modes, at_least: 1}
eventually: [faults_answered]
