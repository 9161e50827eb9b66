# Only the first leader sees a storm, which then waits for an acknowledgement. Its successor has enough healthy members,
# and must say why it starts nothing.
version: 2
name: inherited-storm-is-told
description: a new leader reports the storm that it inherits
seeds: 1..10
duration: 90s
cluster:
  nodes: 3
  config: {lease_ttl: 8s, heartbeat_every: 1s, vote_ttl: 6s, phases: {LAUNCH: {}}, blast_radius: {}}
timeline:
  - {at: 15s, for: 10s, pause: followers}
  - {at: 15s, anomaly: {type: power_fault, severity: 0.85, confidence: 0.9}, on: all}
  - {at: 35s, crash: leader}
  - {at: 50s, anomaly: {type: power_fault, severity: 0.85, confidence: 0.9}}
eventually: [anomalies_answered]
