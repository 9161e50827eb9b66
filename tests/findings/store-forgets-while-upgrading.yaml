# Redis loses its last second while a member of version 0.1.0 leads, and shows an earlier record with little time to
# live. That says nothing of the old lease_ttl: the upgraded member must not lead with so short a lease.
version: 1
name: store-forgets-while-upgrading
defends: leadership_stable
seeds: 1..20
duration: 30s
cluster:
  nodes: 3
  config: {lease_ttl: 4000ms, heartbeat_every: 800ms, release: 0.1.0}
  configs: {newer: {release: this}}
store: {persistence: everysec}
timeline:
  - {at: 5s, stop: n2}
  - {at: 5.5s, stop: n3}
  - {at: 5.6s, restart: n3, config: newer}
  - {at: 20s, for: 1.3s, store: crash}
eventually: [leadership_stable]
