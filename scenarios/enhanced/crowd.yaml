version: 2
name: crowd
description: more anomalies than there are places neither crash nor silence anything
seeds: 1..5
include: policies.inc.yaml
timeline:
  - {at: 30s, anomaly: {type: odd, severity: 0.9, confidence: 0.9}, every: 1us, count: 20}
expect:
  - {event: anomaly, count: 20}
  - {result: condition_not_met, action: log_detailed_state, at_least: 3}   # of those crowded out
  - {result: success, action: log_detailed_state, at_least: 1}
eventually: [anomalies_answered, chains_followed]
