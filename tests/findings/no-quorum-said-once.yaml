# The new leader has no majority of fresh members for 1.8 s, because they were paused. It says so for one of the sick
# members, and all of them wait for it.
version: 2
name: no-quorum-said-once
description: the property block_is_real, the lack of a quorum stops what every member needs
seeds: 3003130006149
duration: 50s
lenient: true
cluster:
  nodes: 3
  config:
    hold_history: false
    lease_ttl: 6s
    heartbeat_every: 1200ms
    poll_interval: 1s
    cooldowns: {safe_mode: 2}
health:
  n1: [{at: 4s, failed_components: 2}]
  n2: [{at: 4s, failed_components: 2}]
  n3: [{at: 4s, failed_components: 2}]
targets: {modes: {runs: safe_mode, takes: 200ms}}
disk: {sync: 1ms}
timeline:
  - {at: 21.5s, for: 10s, pause: leader}  # hits n1
  - {at: 23.1s, for: 1s, pause: all}
  - {at: 24.3s, for: 9s, store: crash}
  - {at: 30s, for: 7s, pause: n3}
  - {at: 30s, pause: n1}
  - {at: 33s, for: 1s, disk: error}
  - {at: 39s, for: 2.1s, store: crash}
  - {at: 40s, for: 2s, pause: followers}  # hits n1, n3
  - {at: 41s, for: 100ms, store: crash}
  - {at: 41.66s, for: 150ms, pause: n2}
  - {at: 41.84s, for: 200ms, pause: any}  # hits n2
