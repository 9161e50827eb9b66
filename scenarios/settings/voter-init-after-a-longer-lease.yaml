# n1 has a lease_ttl of 60s, the others of 15s. It leads with the vote of n2 while n3 is away, and then
# hears nothing any more, while what it says still gets through. n2 loses its disk, an operator lets it vote
# again, and Redis keeps forgetting the leader. n2 waits for the longest lease that the others know of.
include: ../lease.inc.yaml
name: voter-init-after-a-longer-lease
description: R7, a new state waits for the longest lease that the lost one may have backed
tags: [settings, operator, disk, loss, store]
seeds: 1..50
duration: 300s
cluster:
  config: {lease_ttl: 15s, renew_deadline: 10s}
  configs: {longer: {lease_ttl: 60s, renew_deadline: 55s}}
timeline:
  - {at: 60s, stop: n1}
  - {at: 61s, restart: n1, config: longer}
  - {at: 85s, stop: n3, for: 35s}
  - {at: 90s, switchover: n1, optional: true}
  - {at: 120s, crash: n2, disk: lost}
  - {at: 120s, link: n1-store, latency: 950ms, for: 54s}  # its requests arrive; the answers are too late for it
  - {at: 120100ms, every: 500ms, count: 100, store: evict, key: leader}
  - {at: 121s, restart: n2}
  - {at: 122s, voter_init: n2, floor: 50}
expect:
  - {by: 220s, event: voter_initialised, of: n2}
  - {by: 290s, after: 240s, leader: any}
eventually: [leader_returns]
assumptions: {durable_voters: true}  # it holds all the same
