# After a crowd of anomalies, chains_followed does not know whether a chain has escalated. It has: step 2 is skipped
# for its cooldown, step 3 runs, and step 2 returns. Step 3 is not due a second time.
version: 2
name: escalation-skips-its-first-step
description: the property chains_followed, an escalation can begin with a skipped step
seeds: 1..3
duration: 80s
cluster:
  nodes: 1
  config:
    lease_ttl: 4s
    advanced: {escalation_failure_threshold: 1, verification_delay_seconds: 4, max_verification_attempts: 1}
    cooldowns: {alert_ground: 20}
    recovery_policies:
      link_fault:
        severity_threshold: 0.5
        escalation_chain:
          - {action: restart_radio}
          - {action: alert_ground, condition: 'severity >= 0.9'}
          - {action: switch_to_backup_radio, condition: 'severity >= 0.9'}
      unknown_anomaly: {escalation_chain: [{action: log_detailed_state}]}
health: {n1: [{at: 12s, system: FAILED}]}
timeline:
  - {at: 13s, every: 20ms, count: 17, anomaly: {type: noise}, on: n1}
  - {at: 19s, trigger: alert_ground}
  - {at: 20s, anomaly: {type: link_fault, severity: 0.6}}
eventually: [chains_followed]
