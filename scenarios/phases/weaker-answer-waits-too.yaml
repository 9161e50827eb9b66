# Safe mode waits for the cooling to end, and the fault comes again, weaker. That answer cannot start either.
# It gets its turn after the cooling too, and is then refused with a record, because the phase has changed.
version: 2
name: weaker-answer-waits-too
description: an answer that another action holds up is not lost because a stronger one waits
seeds: 1..5
include: phases.inc.yaml
cluster: {config: {initial_phase: NOMINAL_OPS}}
targets: {cooling: {runs: activate_cooling, takes: 20s}}
timeline:
  - {at: 30s, anomaly: {type: thermal_fault, severity: 0.75, confidence: 0.9}}
  - {at: 35s, anomaly: {type: thermal_fault, severity: 0.95, confidence: 0.9}}
  - {at: 40s, anomaly: {type: thermal_fault, severity: 0.3, confidence: 0.9}}
expect:
  - {result: success, action: enter_safe_mode, count: 1}
  - {result: condition_not_met, action: log_detailed_state, count: 1}
eventually: [anomalies_answered]
