# All nodes fall ill at once, are treated, and recover: two components each. One cooldown holds for
# all, so the leader serves them in turn and forgets nobody.
version: 2
name: worse-and-better
description: one fault does not starve another
tags: [health, recovery]
seeds: 1..20
duration: 200s
cluster: {process: muster, nodes: 3, config: {poll_interval: 5s, cooldowns: {safe_mode: 15s}}}
health:
  n1: [{at: 25s, components: {radio: FAILED, power: FAILED}}, {at: 120s, healthy: true}]
  n2: [{at: 25s, components: {radio: FAILED, power: FAILED}}, {at: 120s, healthy: true}]
  n3: [{at: 25s, components: {radio: FAILED, power: FAILED}}, {at: 120s, healthy: true}]
targets: {modes: {runs: safe_mode}}
expect:
  - {by: 120s, target: modes, at_least: 3}
  - {by: 60s, after: 25s, mode: SAFE}
  - {by: 160s, after: 120s, mode: PRIMARY}
always: [cooldown_kept, effect_epoch, decided_with_quorum]
eventually: [faults_answered, intents_end, leadership_stable]
