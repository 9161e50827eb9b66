# n2 acts when it is to ask its targets again, while it still waits for an answer to the question before. Its timer stood in the past until the action ended. Found by muster fuzz.
version: 2
name: asked-while-it-acts
description: virtual time goes on
seeds: 1..20
duration: 50s
cluster: {nodes: 3, config: {lease_ttl: 4s, poll_interval: 1s, cooldowns: {safe_mode: 12}}}
health: {n3: [{at: 4s, failed_components: 2}]}
targets: {modes: {runs: safe_mode, takes: 1s}}
timeline:
  - {after: 20s, whenever: leader_elected, then: 30ms, for: 2.7s, partition: [[n1, n3], [store]]}
  - {at: 30s, step_down: all}
  - {at: 40s, partition: [[n2], [modes]]}
