# The members withdraw an anomaly while their health is known, as when a stale health file is rewritten before the leader
# looks. The leader kept its copies, and acted on one when the cooldown ended. Found by muster fuzz.
version: 2
name: withdrawn-while-healthy
description: the leader ends its copy of a withdrawn anomaly, whatever the health of that member
seeds: 1..10
duration: 40s
cluster:
  nodes: 3
  config:
    lease_ttl: 8s
    heartbeat_every: 1s
    recovery_actions: {reduce_power_load: {cooldown: 8s}}
    recovery_policies: {power_fault: {escalation_chain: [{action: reduce_power_load}]}}
    forward_anomalies: true
timeline:
  - {at: 20s, anomaly: {type: power_fault, severity: 0.85}, on: all}
  - {at: 28s, anomaly: {type: power_fault, over: true}, on: all}
always: [anomalies_forwarded]
