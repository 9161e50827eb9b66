# An operator acknowledges that two of five members are healthy, and the leader dies: now one is. That is a new storm,
# of which the ledger knows nothing. It blocks the next leader, though the first one is back by then.
include: ../enhanced/policies.inc.yaml
name: storm-after-the-acknowledgement
description: R16, an acknowledgement does not cover what got worse after it
tags: [handover, storm, crash]
seeds: 1..20
cluster: {nodes: 5, config: {blast_radius: {min_healthy_share: 60%}, poll_interval: 2s}}
health:
  n3: [{at: 40s, failed_components: 1}]
  n4: [{at: 40s, failed_components: 1}]
  n5: [{at: 40s, failed_components: 1}]
targets: {power: {runs: reduce_power_load}}
timeline:
  - {at: 30s, switchover: n1, optional: true}
  - {at: 90s, acknowledge: leader}
  - {at: 100s, crash: n1}
  - {at: 100s, for: 6s, health: {n2: {failed_components: 1}}}
  - {at: 101s, restart: n1}
  - {at: 170s, anomaly: {type: power_fault, severity: 0.75}}
expect:
  - {result: skipped_blast_radius, action: reduce_power_load, count: 1}
  - {target: power, accepted: 0}
always: [storm_is_real]
