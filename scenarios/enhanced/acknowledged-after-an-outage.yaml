# Three of five members fail, and the store is away for a while. The operator acknowledges the storm before the members have
# been counted again: that word counts.
version: 2
name: acknowledged-after-an-outage
description: an acknowledged storm does not block
seeds: 1..20
duration: 300s
cluster: {nodes: 5, voters: 3, config: {orchestrator: enhanced, poll_interval: 5s, blast_radius: {}}}
targets: {modes: {runs: safe_mode}}
timeline:
  - {at: 60s, health: {n3: {failed_components: 3}, n4: {failed_components: 3}, n5: {failed_components: 3}}}
  - {at: 80s, for: 15s, partition: [[n1, n2, n3, n4, n5], [store]]}
  - {at: 112s, acknowledge: all}
expect:
  - {target: modes, at_least: 1}
