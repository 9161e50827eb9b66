# Redis alone says who leads, so the TTL of the leader record must cover the leader's lease.
version: 2
name: reloads-by-the-store
description: R6, a leader keeps the times of its lease until that has ended
seeds: 1..20
duration: 500s
cluster:
  process: reloading
  nodes: 3
  config:
    one_of:
      - {authority: store, lease_ttl: 20s}
      - {authority: store, lease_ttl: 12s}
timeline:
  - {at: 100s, pause: leader, for: 25s, optional: true}
  - {at: 200s, partition: [[leader], [followers, store]], for: 50s, optional: true}
  - {at: 320s, pause: leader, for: 25s, optional: true}
expect:
  - {during: [70s, 99s], leader: any}
  - {at: 499s, leader: any}
always: [one_valid_lease, one_leader_per_epoch]
