# One member is sick for good and a second one for a while, which makes a storm. Only an operator ends its block. A script
# asks for an action every second, the leadership moves, and once a detector reports more anomalies than a member keeps.
version: 2
name: stock-lasting-storm
description: what muster fuzz starts from holds without faults
duration: 40s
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
    vote_ttl: 3200ms
    health_ttl: 6400ms
    orchestrator: enhanced
    poll_interval: 1s
    recovery_policies:
      unknown_anomaly:
        severity_threshold: 0.6
        escalation_chain: [{action: alert_ground}]
    cooldowns: {reduce_power_load: 2, alert_ground: 2}
    advanced: {verify_recovery_success: false, max_actions_per_hour: 64}
    blast_radius: {min_healthy_share: 60%}
health:
  n2: [{at: 5s, failed_components: 1}, {at: 8s, healthy: true}]
  n3: [{at: 4s, failed_components: 1}]
targets:
  things: {runs: default, takes: 100ms}
timeline:
  - {at: 5s, every: 1s, count: 25, trigger: reduce_power_load}
  - {at: 6s..24s, every: 10ms, count: 20, anomaly: {type: odd, severity: 0.75}, on: all}
  - {at: 14s..18s, every: 6s, count: 2, switchover: follower}
fuzz:
  surroundings: true
  count: 1..6
  until: 24s
  length: 100ms..10s
  often: [acknowledge, acknowledge, switchover, switchover, step_down, health, crash]
  without: [others]
eventually: [leader_returns, members_listed, leadership_stable, intents_end, anomalies_answered, chains_followed]
