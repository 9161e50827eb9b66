# As prepared-while-redis-is-away, on the way from the AstraGuard wire: the former leader tells that the action never ran.
version: 2
name: bridge-corrects-its-ledger
description: recovery, a bridge corrects its ledger when an action was never handed out
tags: [wire, recovery, cooldown]
seeds: 1..20
duration: 130s
cluster: {nodes: 3, config: {poll_interval: 10s, coordinator: {wire: bridge}}}
network: {latency: 1ms..5ms}
targets: {modes: {runs: safe_mode, takes: 500ms}}
timeline:
  - {at: 48s, for: 12s, partition: [[leader], [store]]}
  - {at: 49s, health: {n1: {failed_components: 3}, n2: {failed_components: 3}, n3: {failed_components: 3}}}
expect:
  - {by: 62s, result: cancelled, action: safe_mode, at_least: 1}
  - {by: 95s, target: modes, at_least: 1}
eventually: [faults_answered]
