version: 2
name: storm
description: too few healthy members block recovery until an operator acknowledges it; then what was held back starts
seeds: 1..5
include: policies.inc.yaml
cluster: {config: {blast_radius: {min_healthy_share: 60%}, poll_interval: 5s}}
health:
  n1: [{at: 20s, failed_components: 1}]
  n2: [{at: 20s, failed_components: 1}]
targets: {power: {runs: reduce_power_load}}
timeline:
  - {at: 60s, anomaly: {type: power_fault, severity: 0.75}}
  - {at: 90s, acknowledge: leader}
expect:
  - {result: skipped_blast_radius, action: reduce_power_load, count: 1}
  - {at: 89s, target: power, accepted: 0}
  - {at: 95s, target: power, accepted: 1}
  - {target: power, accepted: 1}
always: [blast_radius_kept]
