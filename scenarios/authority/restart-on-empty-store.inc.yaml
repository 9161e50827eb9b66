# n1 leads, and is paused while Redis loses everything. Each scenario then restarts n2.
version: 2
seeds: 1..20
duration: 70s
tags: [authority, pause, loss]
cluster: {nodes: 2, config: {authority: store, lease_ttl: 6s, heartbeat_every: 1s}}
