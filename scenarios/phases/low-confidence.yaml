version: 2
name: low-confidence
description: below min_confidence_for_action nothing is done
seeds: 1..5
include: phases.inc.yaml
timeline:
  - {at: 30s, anomaly: {type: power_fault, severity: 0.95, confidence: 0.69}}
  - {at: 60s, anomaly: {type: power_fault, severity: 0.95}}      # not said is not known
expect:
  - {event: anomaly, count: 2}
  - {event: action_started, at_most: 0}
  - {result: condition_not_met, action: reduce_power_load, count: 1}
