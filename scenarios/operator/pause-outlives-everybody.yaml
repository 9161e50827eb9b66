# Every node crashes while the recovery is paused, and the store forgets every key: the pause comes
# back from the voters' disks.
include: ../lease.inc.yaml
name: pause-outlives-everybody
description: R16, loss of memory and of the store never enables an action
tags: [operator, pause, crash, store]
duration: 150s
cluster: {config: {poll_interval: 5s, cooldowns: {safe_mode: 10s}}}
health: {n2: [{at: 25s, components: {radio: FAILED, power: FAILED}}]}
targets: {modes: {runs: safe_mode, takes: 200ms}}
timeline:
  - {at: 24s, pause_recovery: true}
  - {at: 30s, for: 2s, crash: all}
  - {at: 31s, store: flushall}
  - {at: 100s, pause_recovery: false}
expect:
  - {by: 99s, after: 40s, leader: any}
  - {at: 99s, state: {recovery: paused}}
  - {result: skipped_paused, action: safe_mode, at_least: 1}
  - {at: 99s, target: modes, accepted: 0}
  - {target: modes, at_least: 1}
always: [pause_kept]
eventually: [leader_returns, faults_answered]
