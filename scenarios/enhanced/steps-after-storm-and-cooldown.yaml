# A detector reports a fault in a storm, and once more while the action cools down that the end of the storm has let run.
# Each time the action starts by itself when nothing stops it any more.
version: 2
name: steps-after-storm-and-cooldown
description: recovery, a step that a storm or a cooldown has stopped is taken up without another report
tags: [recovery, cooldown, storm]
seeds: 1..10
include: policies.inc.yaml
duration: 5m
cluster: {config: {blast_radius: {min_healthy_share: 60%, clear_after: 10s}, advanced: {verify_recovery_success: false}}}
health:
  n2: [{at: 20s, failed_components: 1}, {at: 90s, healthy: true}]
  n3: [{at: 20s, failed_components: 1}]
targets: {power: {runs: reduce_power_load}}
timeline:
  - {at: 80s, anomaly: {type: power_fault, severity: 0.75}, on: leader}
  - {at: 150s, anomaly: {type: power_fault, severity: 0.75}, on: leader}
expect:
  - {result: skipped_blast_radius, action: reduce_power_load, at_least: 1}
always: [blocked_steps_return]
