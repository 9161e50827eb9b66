# A switchover waits for an action that runs for long. Meanwhile the leader begins nothing new, and
# says of a fault of its own that it is for whoever leads: that is as it should be.
version: 2
name: long-drain
description: a leader leaves its own fault to others only while a switchover waits for what runs
seeds: 1..5
duration: 60s
cluster:
  nodes: 3
  config: {renew_every: 800ms, renew_deadline: 3s, poll_every: 400ms, heartbeat_every: 800ms, poll_interval: 1s, phases: {NOMINAL_OPS: {}}}
health: {n1: [{at: 35s, failed_components: 2}], n2: [{at: 35s, failed_components: 2}], n3: [{at: 35s, failed_components: 2}]}
targets: {safety: {runs: enter_safe_mode, takes: 50s}}
timeline:
  - {at: 28s, for: 1ms, pause: followers, as: heir}
  - {at: 30s, anomaly: {type: power_fault, severity: 1, confidence: 0.9}}
  - {at: 31s, switchover: heir}
eventually: [faults_answered]
