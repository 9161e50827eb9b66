# Leases of 8 s, 15 s and 40 s follow each other, while the leader stands still, is cut off or
# killed, and Redis forgets the leader record. Until the first fault the leader stays.
version: 2
name: reloads-among-faults
description: R5, a voter waits for the lease that it has backed, whatever it reloads
seeds: 1..20
duration: 700s
cluster:
  process: reloading
  nodes: 3
  config:
    one_of:
      - {bootstrap: true, lease_ttl: 15s}
      - {bootstrap: true, lease_ttl: 8s, heartbeat_every: 2s, vote_ttl: 15s}
      - {bootstrap: true, lease_ttl: 40s, renew_deadline: 39s, poll_every: 1500ms, max_clock_drift_ppm: 2000}
timeline:
  - {at: 100s, pause: leader, for: 30s, optional: true}
  - {at: 101s, store: evict, key: leader, optional: true}
  - {at: 200s, partition: [[leader], [followers, store]], for: 50s, optional: true}
  - {at: 201s, store: restart}
  - {at: 320s, crash: leader, as: old, optional: true}
  - {at: 330s, restart: old, optional: true}
  - {at: 420s, step_down: leader, optional: true}
  - {at: 500s, pause: leader, for: 45s, optional: true}
expect:
  - {during: [70s, 99s], leader: any}
  - {at: 699s, leader: any}
always: [one_valid_lease, one_leader_per_epoch]
