# All members have an anomaly, which the leader answers with an action that has one cooldown for all of them.
version: 2
name: stock-shared-cooldown
description: what muster fuzz starts from holds without faults
duration: 60s
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: ${NODES:3}
  config:
    lease_ttl: 4s
    renew_every: 800ms
    renew_deadline: 2600ms
    request_timeout: 250ms
    poll_every: 400ms
    heartbeat_every: 800ms
    vote_ttl: 4800ms
    health_ttl: 9600ms
    forward_anomalies: true
    poll_interval: 2s
    advanced: {verify_recovery_success: false}
    recovery_actions: {flush_billing: {runs_on: leader, cooldown: 12s}}
    recovery_policies: {cache_fault: {escalation_chain: [{action: flush_billing}]}}
timeline:
  - {at: 10s, anomaly: {type: cache_fault, severity: 0.9}, on: all}
  - {at: 15s, anomaly: {type: cache_fault, severity: 0.9}, on: all}
fuzz:
  surroundings: true
  length: 100ms..10s
  often: [anomaly, crash]
