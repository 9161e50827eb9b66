version: 2
name: no-policy-at-all
description: what nobody answers is recorded all the same, and conditions may speak of it
seeds: 1..5
duration: 3m
cluster:
  process: muster
  nodes: 3
  config:
    recovery_policies:
      radio_fault:
        escalation_chain: [{action: alert_ground, condition: "gyro_fault"}]
timeline:
  - {at: 30s, anomaly: {type: radio_fault, severity: 0.9}}
  - {at: 60s, anomaly: {type: gyro_fault, severity: 0.1}}        # no policy has that name
  - {at: 90s, anomaly: {type: radio_fault, severity: 0.9}}
expect:
  - {event: anomaly, count: 3}
  - {result: condition_not_met, action: alert_ground, count: 1}
  - {result: success, action: alert_ground, count: 1}
