# One action an hour is allowed. The first is prepared, and given up, as an operator pauses the recovery before
# the slow disks have stored it. It has not run, so the next one may.
include: policies.inc.yaml
name: given-up-fills-no-limit
description: what never ran costs nothing of a limit
tags: [limits, operator, disk]
seeds: 1..10
cluster: {config: {advanced: {max_actions_per_hour: 1}}}
targets: {power: {runs: reduce_power_load}}
timeline:
  - {at: 40s, for: 5s, disk: slow, latency: 500ms}
  - {at: 41s, trigger: reduce_power_load}
  - {at: 41.1s, pause_recovery: true}
  - {at: 60s, pause_recovery: false}
  - {at: 120s, trigger: reduce_power_load}
expect:
  - {by: 119s, result: cancelled, action: reduce_power_load, count: 1}
  - {target: power, accepted: 1}
always: [limits_kept]
