# n1 has counted three healthy members before it is cut off from the store. Meanwhile n2 stops and n3 falls ill. When the
# store is back n1 is elected. The step that waited for it must not start before n1 has counted the members anew.
version: 2
name: action-on-the-count-before-an-outage
description: no action starts on a count of the healthy members from before an outage
seeds: 1..20
duration: 40s
cluster:
  nodes: 3
  config:
    lease_ttl: 4s
    heartbeat_every: 800ms
    poll_interval: 1s
    recovery_policies: {power_fault: {escalation_chain: [{action: reduce_power_load}]}}
    blast_radius: {}
health: {n3: [{at: 30s, system: UNKNOWN}]}
timeline:
  - {at: 20.3s, for: 15.6s, partition: [[n1, n3], [store]]}
  - {at: 30s, stop: n2}
  - {at: 32s, anomaly: {type: power_fault, severity: 0.8}, on: all}
