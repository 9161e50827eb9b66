# Recovery is paused when the anomaly comes, and resumed half a minute later, while it is still active:
# its first step is not lost.
version: 2
name: paused-meanwhile
description: a step that a pause holds up is taken when it is over
tags: [enhanced, operator, pause]
seeds: 1..5
include: policies.inc.yaml
timeline:
  - {at: 28s, pause_recovery: true}
  - {at: 30s, anomaly: {type: power_fault, severity: 0.75}}
  - {at: 60s, pause_recovery: false}
expect:
  - {by: 31s, result: skipped_paused, action: reduce_power_load, count: 1}
  - {at: 59s, event: action_started, count: 0}
always: [pause_kept]
eventually: [anomalies_answered]
