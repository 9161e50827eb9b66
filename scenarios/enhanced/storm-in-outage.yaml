# Three of five members fail while nobody can reach the store. When it is back, nothing starts before they have been counted.
version: 2
name: storm-in-outage
description: no action starts in a storm
seeds: 1..200
duration: 300s
cluster: {nodes: 5, voters: 3, config: {orchestrator: enhanced, poll_interval: 5s, blast_radius: {}}}
targets: {modes: {runs: safe_mode}}
timeline:
  - {at: 60s, for: 30s, partition: [[n1, n2, n3, n4, n5], [store]]}
  - {at: 70s, health: {n3: {failed_components: 3}, n4: {failed_components: 3}, n5: {failed_components: 3}}}
expect:
  - {target: modes, accepted: 0}
