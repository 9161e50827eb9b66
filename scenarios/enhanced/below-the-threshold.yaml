version: 2
name: below-the-threshold
description: below its severity_threshold a policy does nothing, and says so
seeds: 1..5
include: policies.inc.yaml
targets: {power: {runs: reduce_power_load}}
timeline:
  - {at: 30s, anomaly: {type: power_fault, severity: 0.699999}}
  - {at: 60s, anomaly: {type: power_fault}}            # not said is not known
expect:
  - {result: condition_not_met, action: reduce_power_load, count: 1}
  - {event: anomaly, count: 2}
  - {target: power, accepted: 0}
