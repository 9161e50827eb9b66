# Redis loses the settings of n2, which restarts soon after it returns. For a moment it has none, so its
# lease may last 15 s. n1 has lost its disk and must honor that guess, but the new voters n2 and n3 need not.
version: 2
name: founder-with-late-settings
description: R7, a new voter does not wait for a lease that was only guessed
seeds: 1..20
duration: 40s
cluster: {nodes: 3, config: {bootstrap: all, lease_ttl: 4s, heartbeat_every: 800ms}}
assumptions: {durable_voters: true}  # n1 had no vote yet
timeline:
  - {at: 0s, partition: [[n3], [store]], for: 12s}
  - {at: 10s, crash: n1, disk: lost}
  - {at: 10s, partition: [[n2], [store]], for: 14s}
  - {at: 10s, store: flushall}
  - {at: 11s, restart: n1}
  - {at: 25s, for: 1s, crash: n2}
expect: [{by: 36s, leader: any}]
eventually: [leader_returns]
