# Two components of every node fail, one node after the other. Only the leader may switch to safe
# mode, for whomever; the others record why they do not. In the origin every instance ran it.
version: 2
name: safe-mode-by-the-leader
description: a cluster action is run by the leader alone
tags: [recovery, cluster, origin]
seeds: 1..20
duration: 120s
cluster: {process: muster, nodes: 3, config: {poll_interval: 5s, cooldowns: {safe_mode: 10s}}}
health:
  n1: [{at: 25s, components: {radio: FAILED, power: FAILED}}]
  n2: [{at: 35s, components: {radio: FAILED, power: FAILED}}]
  n3: [{at: 45s, components: {radio: FAILED, power: FAILED}}]
targets: {modes: {runs: safe_mode}}
timeline:
  - {at: 22s, for: 1ms, pause: leader, as: first}
expect:
  - {event: action_started, of: first, at_least: 3}
  - {event: leader_lost, count: 0}
  - {result: skipped_not_leader, action: safe_mode, at_least: 2}
  - {by: 70s, after: 25s, mode: SAFE}
always: [effect_epoch, effect_once, no_late_effect, cooldown_kept, concurrency_kept]
eventually: [faults_answered, intents_end, leadership_stable]
