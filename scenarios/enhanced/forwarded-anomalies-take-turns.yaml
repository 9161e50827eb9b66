# Two members keep an anomaly whose action has one cooldown for both. Its second run comes after a restart of all members.
version: 2
name: forwarded-anomalies-take-turns
description: members that wait for the same action get it in turn, also under a new leader
tags: [recovery]
seeds: 1..5
duration: 290s
cluster:
  nodes: 3
  voters: 1
  config:
    forward_anomalies: true
    poll_interval: 5s
    advanced: {verify_recovery_success: false}
    recovery_actions: {flush_billing: {runs_on: leader, cooldown: 70s}}
    recovery_policies: {cache_fault: {escalation_chain: [{action: flush_billing}]}}
timeline:
  - {at: 40s, anomaly: {type: cache_fault, severity: 0.9}, on: [n2, n3]}
  - {at: 70s, anomaly: {type: cache_fault, severity: 0.9}, on: [n2, n3]}
  - {at: 160s, anomaly: {type: cache_fault, severity: 0.9}, on: [n2, n3]}
  - {at: 230s, anomaly: {type: cache_fault, severity: 0.9}, on: [n2, n3]}
  - {at: 55s, for: 2s, crash: all}
expect:
  - {by: 150s, event: target_started, action: flush_billing, subject: n2, count: 1}
  - {by: 150s, event: target_started, action: flush_billing, subject: n3, count: 1}
  - {event: target_started, action: flush_billing, subject: n2, at_least: 2}
  - {event: target_started, action: flush_billing, subject: n3, at_least: 2}
always: [members_take_turns]
