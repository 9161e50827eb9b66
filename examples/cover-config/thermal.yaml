recovery_policies:
  thermal_fault:
    severity_threshold: 0.6
    escalation_chain:
      - action: activate_cooling
      - action: reduce_processor_load
        condition: severity >= 0.8 or duration > 180
      - action: alert_ground
        condition: severity < 0.5
