# Every member sees a storm, and keeps its block when that is over. An operator acknowledges it at the leader alone.
# The next leader goes by the ledger, and acts.
include: ../enhanced/policies.inc.yaml
name: storm-acknowledged-once
description: R16, one acknowledgement of a storm does for all leaders
tags: [handover, storm]
seeds: 1..20
cluster: {config: {blast_radius: {min_healthy_share: 60%}, poll_interval: 5s}}
health:
  n1: [{at: 40s, failed_components: 1}, {at: 60s, failed_components: 0}]
  n2: [{at: 40s, failed_components: 1}, {at: 60s, failed_components: 0}]
targets: {power: {runs: reduce_power_load}}
timeline:
  - {at: 110s, acknowledge: leader}
  - {at: 120s, step_down: leader}
  - {at: 170s, anomaly: {type: power_fault, severity: 0.75}}
expect:
  - {result: skipped_blast_radius, action: reduce_power_load, count: 0}
  - {target: power, accepted: 1}
always: [blast_radius_kept]
