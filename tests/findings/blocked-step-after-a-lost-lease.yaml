# A former leader leads again, and takes up the step that a cooldown has just stopped. `chains_followed` took that for
# an escalation, and demanded the next step once more.
version: 2
name: blocked-step-after-a-lost-lease
description: a step that a cooldown has stopped comes again alone
seeds: 2
duration: 40s
cluster:
  nodes: 3
  config:
    lease_ttl: 6s
    recovery_policies:
      comm_fault:
        severity_threshold: 0.6
        escalation_chain:
          - {action: restart_radio}
          - {action: switch_to_backup_radio}
          - {action: alert_ground, condition: 'severity >= CRITICAL'}
    cooldowns: {switch_to_backup_radio: 4}
targets: {backup: {runs: switch_to_backup_radio, result: fail}}
timeline:
  - {at: 13s, anomaly: {type: comm_fault, severity: 0.75}}
  - {at: 14s, for: 7s, pause: leader}  # hits n1
  - {at: 20s, anomaly: {type: comm_fault, severity: 0.75}}
  - {at: 23s, switchover: n1}
eventually: [chains_followed]
