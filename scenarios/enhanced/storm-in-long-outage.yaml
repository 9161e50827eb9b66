# Three of five members crash early in a long outage of the store. The records that they had sent before arrive after it is
# back, and say that they are healthy. Those count for nothing, so no action starts for the fault of n1.
version: 2
name: storm-in-long-outage
description: a record from before an outage does not count as a healthy member
seeds: 1..20
duration: 160s
cluster: {nodes: 5, voters: 3, config: {orchestrator: enhanced, poll_interval: 5s, blast_radius: {}}}
targets: {modes: {runs: safe_mode}}
timeline:
  - {at: 60s, for: 50s, partition: [[n1, n2], [store]]}
  - {at: 60s, for: 56s, partition: [[n3, n4, n5], [store]]}
  - {at: 66s, crash: [n3, n4, n5]}
  - {at: 100s, health: {n1: {failed_components: 3}}}
expect:
  - {event: storm, at_least: 1}
