# n2 lost its disk. Only n3 knows for how long n1 may lead, and restarts just before n2 gets its new state;
# what it says of its settings then is lost.
version: 2
name: longest-lease-known-for-a-moment
description: R7, a voter without a state forgets no lease that it may have backed
seeds: 1..30
duration: 40s
cluster:
  nodes: 3
  config:
    lease_ttl: 3s
    renew_every: 600ms
    renew_deadline: 2s
    request_timeout: 200ms
    poll_every: 300ms
    heartbeat_every: 600ms
  configs: {longer: {lease_ttl: 20s}}
assumptions: {durable_voters: true}
timeline:
  - {at: 8s, crash: n1}
  - {at: 8s, restart: n1, config: longer}
  - {at: 10s, stop: n3, for: 1s}
  - {at: 14s, switchover: n1, optional: true}
  - {at: 20s, crash: n2, disk: lost}
  - {at: 20s, link: n1-store, latency: 190ms}
  - {at: 20.1s, for: 1s, crash: n3}
  - {at: 20100ms, store: flushall}
  - {at: 20300ms, restart: n2}
  - {at: 21s, voter_init: n2, floor: 1000}
  - {at: 23s, for: 100ms, crash: n3}
  - {at: 23s, every: 10ms, until: 30s, store: evict, key: "settings:n3"}
