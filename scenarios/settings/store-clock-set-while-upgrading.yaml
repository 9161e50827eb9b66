# Two of three members are upgraded and get a shorter lease_ttl at the same time. How long the old leader
# may lead they read from the time to live of its record. The clock of Redis is set forward again and again,
# so that some readings are too short. Later the old leader stands still: nobody leads beside it.
include: ../lease.inc.yaml
name: store-clock-set-while-upgrading
defends: members measure the lease_ttl of version 0.1.0 for as long as one of that version leads
tags: [settings, upgrade, clock, pause, store]
seeds: 1..50
duration: 200s
cluster:
  config: {release: 0.1.0, lease_ttl: 24s, renew_every: 3s, poll_every: 1500ms}
  configs: {shorter: {release: this, lease_ttl: 10s, renew_deadline: 8s, request_timeout: 1s}}
timeline:
  - {at: 40s, switchover: n3, optional: true}
  - {at: 50s, stop: [n1, n2]}
  - {at: 51s, restart: [n1, n2], config: shorter}
  - {at: 54000ms, clock: store, step: +6s}
  - {at: 55100ms, clock: store, step: +6s}
  - {at: 56200ms, clock: store, step: +6s}
  - {at: 57300ms, clock: store, step: +6s}
  - {at: 58400ms, clock: store, step: +6s}
  - {at: 59500ms, clock: store, step: +6s}
  - {at: 60600ms, clock: store, step: +6s}
  - {at: 61700ms, clock: store, step: +6s}
  - {at: 62800ms, clock: store, step: +6s}
  - {at: 63900ms, clock: store, step: +6s}
  - {at: 65000ms, clock: store, step: +6s}
  - {at: 66100ms, clock: store, step: +6s}
  - {at: 100s, pause: n3, for: 22s}
  - {at: 100500ms, store: evict, key: leader}
expect:
  - {by: 190s, after: 120s, leader: any}
eventually: [leader_returns]
