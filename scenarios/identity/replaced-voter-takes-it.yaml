version: 2
name: replaced-voter-takes-it
description: R24, a cluster has its identity before its first election, and a voter with a new disk takes it
tags: [identity, disk]
seeds: 1..20
duration: 140s
cluster: {nodes: 3}
timeline:
  - {at: 30s, for: 5s, crash: n2, disk: lost}
  - {at: 50s, voter_init: n2, floor: 1000}
expect:
  - {by: 15s, event: cluster_identity, count: 3}
  - {after: 35s, by: 37s, event: cluster_identity, of: n2}
  - {event: voter_initialised, count: 1}
  - {event: wrong_cluster, count: 0}
assumptions: {durable_voters: true}
always: [one_identity]
