# n1 has a lease_ttl of 90s, the others of 15s. It leads with the vote of n2, and then hears nothing any more.
# n2 loses its disk, an operator lets it vote again, and Redis has lost everything, also what n1 said of its
# settings. The disk of n3 remembers for how long n1 may lead.
include: ../lease.inc.yaml
name: voter-init-after-everything-is-lost
description: R7, the disks of the others remember for how long a lost state may bind
tags: [settings, operator, disk, loss, store, flushall]
seeds: 1..50
duration: 360s
cluster:
  config: {lease_ttl: 15s, renew_every: 3s, renew_deadline: 10s, request_timeout: 1s, poll_every: 1500ms}
  configs: {longer: {lease_ttl: 90s, renew_deadline: 85s}}
timeline:
  - {at: 60s, stop: n1}
  - {at: 61s, restart: n1, config: longer}
  - {at: 85s, stop: n3, for: 35s}
  - {at: 90s, switchover: n1, optional: true}
  - {at: 120s, crash: n2, disk: lost}
  - {at: 120s, link: n1-store, latency: 1s, for: 100s}  # its requests arrive; the answers are too late for it
  - {at: 120100ms, store: flushall}
  - {at: 121s, restart: n2}
  - {at: 122s, voter_init: n2, floor: 50}
expect:
  - {by: 220s, event: voter_initialised, of: n2}
  - {by: 290s, after: 240s, leader: any}
eventually: [leader_returns]
assumptions: {durable_voters: true}  # it holds all the same
