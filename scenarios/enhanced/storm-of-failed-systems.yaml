# Two of three members say that their system has failed, and name no component. That is a storm. Once
# one of them is well again for a minute, what the storm held back starts by itself.
version: 2
name: storm-of-failed-systems
description: a member whose system has FAILED is not healthy, whatever it says of its components
seeds: 1..5
include: policies.inc.yaml
cluster: {config: {blast_radius: {min_healthy_share: 60%, clear_after: 60s}, poll_interval: 5s}}
health:
  n2: [{at: 20s, system: FAILED}, {at: 90s, healthy: true}]
  n3: [{at: 20s, system: {status: FAILED, failed_components: 0}}]
targets: {power: {runs: reduce_power_load}}
timeline:
  - {at: 60s, anomaly: {type: power_fault, severity: 0.75}, on: leader}
expect:
  - {event: storm, at_least: 1}
  - {at: 145s, target: power, accepted: 0}
  - {target: power, accepted: 1}
