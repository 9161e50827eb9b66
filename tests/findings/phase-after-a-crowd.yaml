# So many anomalies of other types come that `phase_answers` forgot what it had been told of this one, and that the
# phase had left it to its policy. The core forgets no chain that is under way. Found by muster fuzz.
version: 2
name: phase-after-a-crowd
description: a chain that is under way goes on, whatever else comes
seeds: 1..5
duration: 40s
cluster: {nodes: 3, config: {phases: {PAYLOAD_OPS: {severity_thresholds: {HIGH: ALERT_OPERATORS}}}}}
timeline:
  - {whenever: lease_extended, anomaly: {type: power_fault, severity: 0.75}}
  - {at: 34s, anomaly: {type: power_fault, confidence: 1}}
  - {at: 34s, anomaly: {type: power_fault, severity: 0.9, confidence: 0.9}}
  - {at: 34s, anomaly: {type: power_fault}, every: 10ms, count: 16}
