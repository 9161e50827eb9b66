# A switchover waits for an action of the cluster that hangs. Until then the leader gives nobody work, and nobody else
# leads.
version: 2
name: yields-for-long
description: a leader that waits for what runs before it hands over gives no work
seeds: 1..3
duration: 60s
cluster:
  nodes: 3
  config:
    lease_ttl: 6s
    renew_every: 1200ms
    renew_deadline: 4s
    request_timeout: 400ms
    poll_every: 600ms
    heartbeat_every: 1200ms
    vote_ttl: 7200ms
    poll_interval: 1200ms
    work_items: 16
    work_timeout: 2400ms
    orchestrator: enhanced
    recovery_policies: {power_fault: {severity_threshold: 0.7, escalation_chain: [{action: reduce_power_load}, {action: alert_ground, condition: "severity >= 0.8"}]}}
targets: {things: {runs: default, takes: 100ms}}
timeline:
  - {at: 12s, work: {id: w1, action: cache_purge}, on: followers}
  - {at: 14s, for: 3s, target: things, result: hang}
  - {at: 15s, anomaly: {type: power_fault, severity: 0.9, confidence: 0.9}}
  - {at: 16s, switchover: followers}
  - {at: 18s, work: {id: w366, action: cache_purge}, on: followers}
eventually: [work_ends]
