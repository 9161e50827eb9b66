# A detector says that a fault stands, once without its severity and then with it. The fault has been
# answered, and is no worse than then, whatever was said in between.
version: 2
name: stands-without-severity
description: a fault that only stands is answered again when it is worse than when it was answered
seeds: 1..5
duration: 60s
cluster:
  nodes: 3
  config:
    recovery_policies:
      power_fault: {severity_threshold: 0.6, escalation_chain: [{action: alert_ground}]}
timeline:
  - {at: 20s, anomaly: {type: power_fault, severity: 0.7}}
  - {at: 30s, anomaly: {type: power_fault, stands: true}}
  - {at: 31s, anomaly: {type: power_fault, severity: 1, stands: true}}
eventually: [chains_followed]
