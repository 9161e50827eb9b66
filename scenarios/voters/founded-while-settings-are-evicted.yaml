# Without their settings, the founders must assume that each other's lease lasts 15 s.
version: 2
name: founded-while-settings-are-evicted
description: R7, a new voter does not wait for a lease that was only guessed
seeds: 1..20
duration: 20s
lenient: true  # most evictions find no key
cluster: {nodes: 3, config: {bootstrap: all, lease_ttl: 4s, heartbeat_every: 800ms}}
timeline:
  - {at: 0s, every: 5ms, count: 800, store: evict, key: settings}
expect: [{by: 10s, leader: any}]
eventually: [leader_returns]
