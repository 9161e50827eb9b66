# The leader is cut off from the store while a cluster action runs at its target, which it can
# still reach. Stepping down cancels the action: what runs under a lease does not outlive it. The
# next leader sees that the fault stands and acts under its own epoch.
version: 2
name: leader-lost-meanwhile
description: R14, stepping down cancels what runs under the lease
tags: [recovery, cluster, partition]
seeds: 1..20
duration: 150s
cluster:
  process: muster
  nodes: 3
  config: {poll_interval: 5s, recovery_actions: {safe_mode: {timeout: 60s, cooldown: 10s}}}
health: {n2: [{at: 25s, components: {radio: FAILED, power: FAILED}}]}
targets: {modes: {runs: safe_mode, heals: n2, result: hang, for: 20s}}
timeline:
  - {when: target_started, for: 40s, partition: [[leader], [store]]}
expect:
  - {result: cancelled, action: safe_mode, count: 1}
  - {by: 100s, result: success, action: safe_mode}
  - {target: modes, accepted: 2}
always: [effect_epoch, no_stale_effect, no_late_effect, one_terminal_record]
eventually: [faults_answered, intents_end, leader_returns]
