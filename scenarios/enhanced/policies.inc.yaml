# A small satellite: policies for three kinds of anomaly, and for all others.
version: 2
duration: 3m
cluster:
  process: muster
  nodes: 3
  config:
    orchestrator: enhanced
    poll_interval: 10s
    recovery_policies:
      power_fault:
        severity_threshold: 0.7
        escalation_chain:
          - {action: reduce_power_load, condition: "severity >= 0.7", params: {percent: 30}}
          - {action: alert_ground, condition: "severity >= 0.8 or recurrence_count >= 3"}
          - {action: enter_safe_mode, condition: "severity >= CRITICAL"}
      thermal_fault:
        severity_threshold: 0.6
        escalation_chain:
          - {action: activate_cooling, params: {duty: 80}}
          - {action: reduce_processor_load, condition: "simultaneous_faults >= 2"}
      comm_fault:
        severity_threshold: 0.75
        escalation_chain:
          - {action: restart_radio}
          - {action: switch_to_backup_radio, condition: "restart_failed"}
      unknown_anomaly:
        severity_threshold: 0.85
        escalation_chain:
          - {action: log_detailed_state}
          - {action: alert_ground, condition: "confidence >= 0.8"}
    cooldowns: {reduce_power_load: 60, activate_cooling: 60, alert_ground: 20, enter_safe_mode: 60}
