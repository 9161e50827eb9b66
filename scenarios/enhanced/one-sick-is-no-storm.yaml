include: policies.inc.yaml
name: one-sick-is-no-storm
description: two healthy members of three are enough, so the leader acts
tags: [storm]
seeds: 1..5
cluster: {config: {blast_radius: {min_healthy_share: 60%}, poll_interval: 5s, vote_ttl: 20s}}
health: {n3: [{at: 0s, failed_components: 1}]}
targets: {power: {runs: reduce_power_load}}
timeline:
  - {at: 120s, anomaly: {type: power_fault, severity: 0.75}}
expect:
  - {target: power, accepted: 1}
