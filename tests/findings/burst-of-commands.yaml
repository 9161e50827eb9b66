# Redis crashes after each release and loses the tombstone, so n3 releases its record again at every poll. Each crash also
# costs a subscription and two scripts sent whole, which the bound of `store_spared` left out. Found by muster fuzz.
version: 2
name: burst-of-commands
description: a member that reconnects after each of many Redis crashes keeps its pace
seeds: 1..20
lenient: true
duration: 30s
cluster:
  nodes: 3
  config: {lease_ttl: 4000ms, heartbeat_every: 1600ms, work_items: 16, hold_history: false}
network: {latency: 100us..504us}
store: {persistence: everysec}
timeline:
  - {whenever: released, then: 60ms, for: 10ms, store: crash}  # at 8.314 s
  - {at: 2s, reset: n1}
  - {at: 2s, slow: n2, by: 5ms}
  - {at: 2s, switchover: n1}
  - {at: 4.077s, for: 4.175s, pause: n1}
  - {at: 4.2s, for: 7.8s, pause: leader}  # hits n3
  - {at: 8.254s, for: 1.5s, store: slow, latency: 50ms}
  - {at: 10s, store: reset}
  - {at: 12s, for: 1s, disk: error}
  - {at: 13s, partition: [[n1], [store]]}
  - {at: 15s, pause: leader}  # hits n2
