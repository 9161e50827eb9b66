# A fault comes in the very instant in which a dry run ends. It is answered when the detector says that it stands.
include: policies.inc.yaml
name: answered-after-the-same-instant
description: a fault that stands is answered when the dry run ends
seeds: 1..20
timeline:
  - {at: 20s, dry_run: true}
  - {at: 50s, anomaly: {type: power_fault, severity: 0.75}}
  - {at: 50s, dry_run: false}
  - {at: 60s, anomaly: {type: power_fault, severity: 0.75, stands: true}}
  - {at: 90s, anomaly: {type: power_fault, severity: 0.75, stands: true}}
  - {at: 120s, anomaly: {type: power_fault, severity: 0.75, stands: true}}
targets: {power: {runs: reduce_power_load}}
expect:
  - {target: power, accepted: 1}
