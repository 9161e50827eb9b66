version: 2
name: restart-helped
description: without a failure the backup radio stays off
seeds: 1..5
include: policies.inc.yaml
targets: {spare: {runs: switch_to_backup_radio}}
timeline:
  - {at: 30s, anomaly: {type: comm_fault, severity: 0.9}}
expect:
  - {result: success, action: restart_radio, count: 1}
  - {result: condition_not_met, action: switch_to_backup_radio, count: 1}
  - {target: spare, accepted: 0}
