version: 2
name: not-sure-enough-to-escalate
description: below min_confidence_for_escalation a critical fault does not escalate
seeds: 1..5
include: phases.inc.yaml
timeline:
  - {at: 30s, anomaly: {type: power_fault, severity: 0.95, confidence: 0.75}}
expect:
  - {result: success, action: alert_ground, count: 1}
  - {target: safety, accepted: 0}
