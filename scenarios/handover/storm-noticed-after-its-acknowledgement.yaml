# n2 is paused while the operator acknowledges a storm, and notices it only afterwards. When it leads, it goes by the
# ledger, and acts.
include: ../enhanced/policies.inc.yaml
name: storm-noticed-after-its-acknowledgement
description: R16, an acknowledgement also does for a leader that notices the storm late
tags: [handover, storm]
seeds: 1..20
cluster: {config: {blast_radius: {min_healthy_share: 90%}, poll_interval: 5s}}
health:
  n3: [{at: 40s, failed_components: 1}]
targets: {power: {runs: reduce_power_load}}
timeline:
  - {at: 38s, for: 40s, pause: n2}
  - {at: 70s, acknowledge: leader}
  - {at: 120s, switchover: n2}
  - {at: 170s, anomaly: {type: power_fault, severity: 0.75}}
expect:
  - {result: skipped_blast_radius, action: reduce_power_load, count: 0}
  - {target: power, accepted: 1}
always: [blast_radius_kept]
