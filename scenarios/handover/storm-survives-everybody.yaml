# Too few are healthy: a storm, which blocks recovery until an operator acknowledges it, and longer
# than it lasts. Everybody crashes when it is over. The block stands in the ledger.
include: ../enhanced/policies.inc.yaml
name: storm-survives-everybody
description: R16, the block of a storm survives the restart of all members
tags: [handover, storm, crash]
seeds: 1..20
duration: 5m
cluster: {config: {blast_radius: {min_healthy_share: 60%}, poll_interval: 5s}}
health:
  n1: [{at: 40s, failed_components: 1}, {at: 60s, failed_components: 0}]
  n2: [{at: 40s, failed_components: 1}, {at: 60s, failed_components: 0}]
targets: {power: {runs: reduce_power_load}}
timeline:
  - {at: 80s, for: 3s, crash: all}
  - {at: 150s, anomaly: {type: power_fault, severity: 0.75}}
  - {at: 170s, acknowledge: leader}
expect:
  - {at: 160s, result: skipped_blast_radius, action: reduce_power_load, count: 1}
  - {at: 169s, target: power, accepted: 0}
  - {target: power, accepted: 1}
always: [blast_radius_kept, history_held]
