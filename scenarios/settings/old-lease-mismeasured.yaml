# The clock of Redis races while upgraded members measure the old lease, so every measurement is too short.
version: 1
name: old-lease-mismeasured
defends: R5, a measurement below the default counts only if it confirms the own lease_ttl
tags: [settings, upgrade, clock]
seeds: 1..20
duration: 80s
cluster:
  nodes: 3
  config: {release: 0.1.0, heartbeat_every: 1s}
  configs: {upgraded: {release: this, lease_ttl: 4s}}
timeline:
  - {at: 25s, switchover: n3, optional: true}
  - {at: 30s, crash: [n1, n2]}
  - {at: 30s, restart: [n1, n2], config: upgraded}
  - {at: 30s..31s, every: 1s, count: 3, clock: store, step: +5s}
  - {at: 33500ms, pause: n3, for: 20s}
always: [one_valid_lease]
expect: [{after: 34s, by: 55s, event: leader_elected}]
