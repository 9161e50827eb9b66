# Recovery needs most members to be healthy, or a storm stops it; one member is sick for most of the run, in three ways.
# A detector reports faults, one within its cooldown, and does not repeat itself. Cooldowns outlast a restart of all members.
version: 2
name: stock-storms
description: what muster fuzz starts from holds without faults
duration: 50s
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: ${NODES:3}
  config:
    lease_ttl: 4s
    heartbeat_every: 800ms
    vote_ttl: 4800ms
    health_ttl: 9600ms
    orchestrator: enhanced
    poll_interval: 1s
    recovery_policies:
      power_fault:
        severity_threshold: 0.6
        escalation_chain: [{action: reduce_power_load}]
      thermal_fault:
        severity_threshold: 0.6
        escalation_chain: [{action: activate_cooling}]
    cooldowns: {activate_cooling: 8, reduce_power_load: 8, safe_mode: 4}
    advanced: {verify_recovery_success: false, max_actions_per_hour: 64, max_safe_mode_entries_per_day: 64}
    blast_radius: {share: 100%, min_healthy_share: 60%, clear_after: 1}
health:
  n3: [{at: 4s, system: FAILED}, {at: 18s, system: UNKNOWN}, {at: 34s, system: DEGRADED, failed_components: 2}, {at: 37s, healthy: true}]
targets:
  things: {runs: default, takes: 100ms}
timeline:
  - {at: 6s, anomaly: {type: thermal_fault, severity: 0.8}, on: all}
  - {at: 29s, anomaly: {type: power_fault, severity: 0.8}, on: all}
  - {at: 32s, anomaly: {type: power_fault, severity: 0.8}, on: all}
fuzz:
  surroundings: true
  length: 100ms..20s
  often: [health, health, anomaly, anomaly, crash, crash, partition, partition, acknowledge,
          crash_torn, stop, step_down]
  without: [others]
eventually: [leader_returns, members_listed, leadership_stable, intents_end, anomalies_answered, chains_followed]
