# A member with a longer lease_ttl leads by the vote of n2, and then hears nothing any more. n2 loses its disk, an operator
# lets it vote again, and Redis forgets everything. The others remember for how long that leader may go on.
version: 2
name: stock-forgotten-lease
description: what muster fuzz starts from holds without faults
duration: 50s
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: ${NODES:3}
  config:
    authority: voters
    lease_ttl: 3s
    renew_every: 600ms
    renew_deadline: 2s
    request_timeout: 200ms
    poll_every: 300ms
    heartbeat_every: 600ms
    vote_ttl: 3600ms
    health_ttl: 7200ms
  configs:
    longer: {lease_ttl: 18s, renew_deadline: 17s}
timeline:
  - {at: 8s, crash: n1}
  - {at: 8s, restart: n1, config: longer}
  - {at: 13s, stop: n3, for: 7s}
  - {at: 14s, switchover: n1, optional: true}
  - {at: 20s, crash: n2, disk: lost}
  - {at: 20s, link: n1-store, latency: 190ms, for: 18s}  # its requests arrive; the answers are too late for it
  - {at: 20100ms, store: flushall}
  - {at: 20300ms, restart: n2}
  - {at: 20500ms, voter_init: n2, floor: 1000}
fuzz:
  surroundings: true
  from: 20s
  until: 38s
  often: [store_evict, store_evict, store_flushall, store_flushall, crash, pause, partition,
          store_slow, disk_slow]
  without: [others]
  nodes: [n2, n3]
  length: 1ms..12s
  count: 1..8
eventually: [leader_returns, members_listed]
assumptions: {durable_voters: true}  # it holds all the same
