# A fault is answered, the phase changes, and the fault only stands: whether its chain is taken up again depends on what the
# member remembers, so `chains_followed` follows it no further. Then the chain runs to its last step, which fails. The
# property had not seen that step begin, and wanted it once more. Found by muster fuzz.
version: 2
name: chain-lost-from-sight
description: what is not followed is not wanted
seeds: 1..10
duration: 80s
cluster:
  nodes: 3
  config:
    recovery_policies:
      power_fault:
        severity_threshold: 0.7
        escalation_chain:
          - {action: alert_ground}
          - {action: enter_safe_mode, condition: 'severity >= CRITICAL'}
    advanced: {escalation_failure_threshold: 1}
targets: {things: {runs: default}}
timeline:
  - {at: 30s, anomaly: {type: power_fault, severity: 0.7}}
  - {at: 30s, phase: SAFE_MODE}
  - {at: 30s, anomaly: {type: power_fault, stands: true}}
  - {at: 40s, anomaly: {type: power_fault, severity: 1}}
  - {at: 40s, target: things, result: fail}
eventually: [chains_followed]
