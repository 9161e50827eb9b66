version: 2
name: restart-failed
description: restart_failed speaks of restart_radio in this chain
seeds: 1..5
include: policies.inc.yaml
targets: {radio: {runs: restart_radio, result: fail}, spare: {runs: switch_to_backup_radio}}
timeline:
  - {at: 30s, anomaly: {type: comm_fault, severity: 0.9}}
expect:
  - {result: failed, action: restart_radio, count: 1}
  - {target: spare, accepted: 1}
