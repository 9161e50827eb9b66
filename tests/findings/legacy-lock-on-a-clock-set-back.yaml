# Redis's clock is set back by 73 s, and the holder of the legacy lock dies before it renews that.
# `leader_returns` expected the lock to end on time, which that protocol cannot promise. Found by muster fuzz.
version: 2
name: legacy-lock-on-a-clock-set-back
description: the legacy lock of a dead member ends by Redis's clock
seeds: 4
lenient: true
duration: 120s
cluster: {nodes: 3, config: {coordinator: {wire: bridge}, lease_ttl: 6s, heartbeat_every: 2s}}
timeline:
  - {at: 0s, crash: n1}
  - {at: 7s, switchover: n2}
  - {at: 10s, restart: n1}
  - {at: 10s, clock: store, step: -73s}
  - {at: 12s, crash: n2}
eventually: [leader_returns]
