version: 2
name: critical-at-launch
description: a critical fault ends even a launch in safe mode
seeds: 1..5
include: phases.inc.yaml
timeline:
  - {at: 30s, anomaly: {type: power_fault, severity: 0.95, confidence: 0.9}}
expect:
  - {result: success, action: enter_safe_mode, count: 1}
  - {event: phase, count: 3}
