# The cluster is stopped in SAFE_MODE, and three processes with its names and blank disks start in its Redis. They do not
# admit each other, so they elect nobody and end nothing. Then the cluster returns.
version: 2
name: blank-cluster-while-all-are-down
description: R24, blank voters do not take over the Redis of a stopped cluster
tags: [identity, orders]
seeds: 1..20
duration: 200s
cluster: {nodes: 3, config: {bootstrap: all, orchestrator: enhanced, initial_phase: NOMINAL_OPS}}
assumptions: {durable_voters: false}
timeline:
  - {at: 30s, phase: SAFE_MODE, on: n1}
  - {at: 35s, disk: dump, on: all}
  - {at: 40s, crash: all, disk: lost}
  - {at: 80s, restart: all}
  - {at: 120s, phase: NOMINAL_OPS, on: n1}
  - {at: 130s, crash: all}
  - {at: 131s, disk: restore, on: all}
  - {at: 140s, restart: all}
expect:
  - {during: [41s, 139s], leader: none}
  - {at: 199s, leader: any}
  - {at: 199s, state: {phase: SAFE_MODE}, of: all}
