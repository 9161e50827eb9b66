# Safe mode waits for the cooling to end. Meanwhile dry run is switched on, and the fault comes again, weaker:
# that answer is refused for the dry run. So is safe mode when its turn comes, and that is told, too.
version: 2
name: weaker-answer-meanwhile
description: why an answer that waited was not carried out is recorded, whatever was refused meanwhile
seeds: 1..5
include: phases.inc.yaml
cluster: {config: {initial_phase: NOMINAL_OPS}}
targets: {cooling: {runs: activate_cooling, takes: 20s}}
timeline:
  - {at: 30s, anomaly: {type: thermal_fault, severity: 0.75, confidence: 0.9}}
  - {at: 35s, anomaly: {type: thermal_fault, severity: 0.95, confidence: 0.9}}
  - {at: 49s, dry_run: true}
  - {at: 50500ms, anomaly: {type: thermal_fault, severity: 0.3, confidence: 0.9}}
expect:
  - {result: skipped_dry_run, action: log_detailed_state, count: 1}
  - {result: skipped_dry_run, action: enter_safe_mode, count: 1}
eventually: [anomalies_answered]
