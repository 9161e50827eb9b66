# A sync of n1 fails with its promise written; later a read-only disk takes no new write, but syncs the old
# one. So the disk holds a promise that n1 takes for failed and tells nobody of, and the next state,
# with a pause and without that promise, goes over it. Nobody has led by it: what falls is what the
# disk says, not what anybody was promised. Found by muster fuzz, entries left out by hand.
version: 2
name: promise-nobody-heard-of
description: R3 as it is judged, a promise that failed and nobody heard of does not count
seeds: 118757
duration: 60s
lenient: true
store: {replicas: 1, lag: 7ms, drift: 180ppm}
cluster:
  process: muster
  nodes: 3
  config: {lease_ttl: 8s, renew_every: 1600ms, renew_deadline: 5333ms, request_timeout: 533ms,
           poll_every: 800ms, heartbeat_every: 1600ms, vote_ttl: 9600ms, health_ttl: 19200ms,
           poll_interval: 3200ms, cooldowns: {circuit_restart: 5s, cache_purge: 3s, safe_mode: 1s},
           thresholds: {circuit_open_duration: 4s}, store_lost: freeze, work_items: 16,
           work_timeout: 3200ms}
disk: {sync: 217us}
timeline:
  - {at: 3534777us, for: 19255ms, disk: error, on: n1}
  - {at: 5951323us, for: 3895ms, store: failover, replica: 1, stay: [n1]}
  - {at: 15758882us, work: {id: w950, action: cache_purge}, on: followers, every: 50ms, count: 1}
  - {at: 17765726us, for: 7618ms, link: n1-store, latency: 94750us..379ms}
  - {at: 18230497us, pause_recovery: false}
  - {at: 18606917us, for: 465ms, disk: read_only, on: n1}
