# The clock of Redis is set forward while an upgraded member reads the time to live of the old leader's
# record, so the lease_ttl of version 0.1.0 seems to be very short. The only other voter is the old one.
# A lease that short would end before each renewal is confirmed, so the old member leads again.
include: ../lease.inc.yaml
name: old-lease-measured-too-short
defends: nobody leads with a lease that is too short to be renewed
tags: [settings, upgrade, clock, store]
seeds: 1..50
duration: 150s
cluster:
  config: {release: 0.1.0, lease_ttl: 15s}
  configs: {newer: {release: this}}
timeline:
  - {at: 30s, stop: [n2, n3]}
  - {at: 31s, restart: n3, config: newer}
  - {at: 70s..73s, clock: store, step: +11s}
  - {when: clock, pause: n1, for: 16s}
expect:
  - {by: 140s, after: 120s, leader: any}
eventually: [leader_returns, leadership_stable]
