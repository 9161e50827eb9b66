# All are cut off from the store for 30 seconds, and hear nobody. That is no storm, either.
version: 2
name: outage-is-no-storm
description: the storm gate
seeds: 1..20
duration: 400s
cluster: {nodes: 3, config: {orchestrator: enhanced, poll_interval: 10s, blast_radius: {}}}
targets: {modes: {runs: safe_mode, heals: n2}}
timeline:
  - {at: 20s, acknowledge: all}
  - {at: 60s, for: 30s, partition: [[n1, n2, n3], [store]]}
  - {at: 200s, health: {n2: {failed_components: 2}}}
expect:
  - {target: modes, at_least: 1}
