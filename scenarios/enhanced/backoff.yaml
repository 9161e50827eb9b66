version: 2
name: backoff
description: attempts of one intent wait between each other, longer each time
seeds: 1..5
include: policies.inc.yaml
cluster: {config: {action_backoff: {base: 4, cap: 30, jitter: equal},
                   recovery_actions: {activate_cooling: {max_retries: 3}}}}
targets: {cooling: {runs: activate_cooling, result: fail}}
timeline:
  - {at: 30s, anomaly: {type: thermal_fault, severity: 0.75}}
expect:
  - {at: 31500ms, target: cooling, accepted: 1}     # 2 s to 4 s
  - {at: 35500ms, target: cooling, accepted: 2}     # then 4 s to 8 s
  - {at: 36s, target: cooling, accepted: 2}
  - {by: 62s, target: cooling, accepted: 4}         # then 8 s to 16 s
  - {at: 44s, target: cooling, at_most: 3}
  - {result: failed, action: activate_cooling, count: 1}
eventually: [intents_end]
