# Redis loses its epoch and gives a candidate a used one. The attempt is in vain, and lasts for a long confirm_timeout.
# Found by muster fuzz.
version: 2
name: used-epoch-in-a-long-attempt
description: a confirm_timeout above its default may add to a failover
seeds: 3
duration: 60s
cluster: {nodes: 3, config: {lease_ttl: 4s, confirm_timeout: 20s, heartbeat_every: 800ms}}
timeline:
  - {at: 20.3s, stop: n2}
  - {at: 20.4s, for: 10s, pause: n3}
  - {at: 20.4s, restart: n2}
  - {at: 23s, for: 10s, pause: n1}
  - {at: 23s, for: 10s, pause: n2}
  - {at: 30s, store: evict, key: epoch}
eventually: [leader_returns]
