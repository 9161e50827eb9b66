# The leader publishes a prepared action and is cut off before it hears that the voters have stored it. Its successor
# must assume that the action ran, until the old leader is back and its last ledger says otherwise.
version: 2
name: withdrawal-arrives-late
description: R16, an action that never ran costs no cooldown once that is known
tags: [handover, partition]
seeds: 1..10
duration: 100s
cluster: {nodes: 3, config: {poll_interval: 5s}}
health: {n2: [{at: 30s, failed_components: 2}]}
disk: {sync: 100ms}
targets: {modes: {runs: safe_mode}}
timeline:
  - {at: 22s, switchover: n1, optional: true}
  - {when: action_prepared, then: 150ms, for: 35s, partition: [[leader], [store]]}
expect:
  - {by: 65s, result: skipped_cooldown, action: safe_mode, at_least: 1}
  - {at: 65s, target: modes, count: 0}
  - {target: modes, count: 1}
