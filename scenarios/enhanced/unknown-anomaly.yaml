version: 2
name: unknown-anomaly
description: an anomaly without a policy is answered by that of unknown_anomaly
seeds: 1..5
include: policies.inc.yaml
timeline:
  - {at: 30s, anomaly: {type: gremlins, severity: 0.9, confidence: 0.5}}
expect:
  - {result: success, action: log_detailed_state, count: 1}
  - {result: condition_not_met, action: alert_ground, count: 1}
