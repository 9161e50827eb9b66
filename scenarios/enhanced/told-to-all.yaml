version: 2
name: told-to-all
description: whoever comes to lead goes on with what it was told
seeds: 1..5
include: policies.inc.yaml
targets: {power: {runs: reduce_power_load}}
timeline:
  - {at: 20s, partition: [[leader], [followers, store]]}
  - {at: 22s, anomaly: {type: power_fault, severity: 0.75}, on: followers}
expect:
  - {result: skipped_not_leader, action: reduce_power_load, count: 2}
  - {by: 60s, target: power, accepted: 1}
eventually: [anomalies_answered]
