# A new leader reports a pause, and not the cooldown that it has inherited. After the resume it rightly waits on.
version: 2
name: pause-hides-an-inherited-cooldown
description: the property block_is_real, a cooldown may outlast a pause
seeds: 31349
duration: 30s
cluster:
  nodes: 3
  config: {lease_ttl: 7s, heartbeat_every: 1s, poll_interval: 3000ms, cooldowns: {safe_mode: 7s}}
clocks: {n2: {drift: 326ppm}}
timeline:
  - {at: 3s, health: {n2: {failed_components: 2}}}
  - {at: 20s, pause_recovery: true}
  - {at: 20s, step_down: leader}
  - {at: 21s, pause_recovery: false}
