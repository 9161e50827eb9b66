# An operator pauses the cluster's recovery while faults go on: the leader stops at once, says why
# not, and goes on when it is resumed. What a node does for itself is not touched by that.
include: ../lease.inc.yaml
name: pause
description: R16, a paused cluster starts no cluster action until it is resumed
tags: [operator, pause, recovery]
duration: 120s
cluster: {config: {poll_interval: 5s, cooldowns: {safe_mode: 10s, cache_purge: 10s}}}
health: {n2: [{at: 40s, components: {radio: FAILED, power: FAILED}}]}
targets: {modes: {runs: safe_mode, heals: n2}}
timeline:
  - {at: 30s, pause_recovery: true, reason: the mast is being painted}
  - {at: 50s, trigger: safe_mode}
  - {at: 51s, trigger: cache_purge, on: all}
  - {at: 80s, pause_recovery: false}
expect:
  - {by: 30500ms, event: pause_durable, count: 1}
  - {during: [31s, 79s], state: {recovery: paused}}
  - {result: skipped_paused, action: safe_mode, of: leader, at_least: 2}
  - {result: success, action: cache_purge, count: 3}
  - {by: 80500ms, after: 80s, event: pause_durable, count: 1}
  - {at: 79s, target: modes, accepted: 0}
  - {by: 100s, after: 80s, target: modes, accepted: 1}
always: [pause_kept]
eventually: [faults_answered, intents_end, leadership_stable]
