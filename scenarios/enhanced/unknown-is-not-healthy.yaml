# Two of three members report that nobody knows how their system is. All else that they say is fine.
version: 2
name: unknown-is-not-healthy
description: a member whose system is UNKNOWN does not count as healthy
seeds: 1..5
include: policies.inc.yaml
cluster: {config: {blast_radius: {min_healthy_share: 60%}, poll_interval: 5s}}
health:
  n2: [{at: 20s, system: UNKNOWN}]
  n3: [{at: 20s, system: UNKNOWN}]
targets: {power: {runs: reduce_power_load}}
timeline:
  - {at: 60s, anomaly: {type: power_fault, severity: 0.75}, on: leader}
expect:
  - {event: storm, at_least: 1}
  - {target: power, accepted: 0}
