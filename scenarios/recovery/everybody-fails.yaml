# Components fail on all three nodes at once, and on each a circuit opens. The action for the
# cluster is the leader's alone; what is local every node does for itself, and each says why it
# leaves the other to the leader.
version: 2
name: everybody-fails
description: not every instance runs the actions of the cluster
tags: [recovery]
seeds: 1..20
duration: 90s
cluster: {nodes: 3, config: {poll_interval: 5s, thresholds: {circuit_open_duration: 5s}}}
health:
  n1: [{at: 30s, failed_components: 2, circuit_breaker: OPEN}]
  n2: [{at: 30s, failed_components: 2, circuit_breaker: OPEN}]
  n3: [{at: 30s, failed_components: 2, circuit_breaker: OPEN}]
targets: {safety: {runs: safe_mode, takes: 1s}, breaker: {runs: circuit_restart, takes: 500ms}}
expect:
  - {target: safety, accepted: 1}
  - {target: breaker, accepted: 3}
  - {result: skipped_not_leader, action: safe_mode, at_least: 2}
always: [effect_epoch, one_terminal_record, concurrency_kept]
eventually: [faults_answered, intents_end]
