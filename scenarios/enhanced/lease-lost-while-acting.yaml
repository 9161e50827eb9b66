version: 2
name: lease-lost-while-acting
description: R13, a chain whose action was cancelled goes on under the next lease, if ever
seeds: 1..5
include: policies.inc.yaml
targets: {power: {runs: reduce_power_load, result: hang, for: 60s}}
timeline:
  - {at: 30s, anomaly: {type: power_fault, severity: 0.75}}
  - {at: 31s, partition: [[leader], [followers, store]], for: 60s}
expect:
  - {result: cancelled, action: reduce_power_load, count: 1}
eventually: [intents_end]
