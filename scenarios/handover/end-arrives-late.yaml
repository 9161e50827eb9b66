# The leader is cut off while its action runs. Its ledger with the action's end reaches the successor late. The action
# did run, so its cooldown stays.
version: 2
name: end-arrives-late
description: R16, a failover never shortens a cooldown
tags: [handover, partition]
seeds: 1..10
duration: 100s
cluster: {nodes: 3, config: {poll_interval: 5s}}
health: {n2: [{at: 30s, failed_components: 2}]}
targets: {modes: {runs: safe_mode, takes: 1s}}
timeline:
  - {when: action_started, for: 35s, partition: [[leader], [store]]}
expect: [{target: modes, count: 1}]
