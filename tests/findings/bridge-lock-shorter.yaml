# A bridge's lease ends with the origin's lock at the latest. Its leader stands still; the renewal that it sent
# afterwards is echoed while the lock is not renewed yet.
version: 2
name: bridge-lock-shorter
description: R13, where the lock ends before the lease, that is no sign of an old renewal
seeds: 1..4
duration: 200s
cluster:
  process: muster
  nodes: 3
  config: {coordinator: {type: redis, wire: astra}}
  configs:
    bridge: {lease_ttl: 28s, heartbeat_every: 2s, coordinator: {wire: bridge}}
network: {latency: 1ms..5ms}
timeline: # n1 leads
  - {at: 0s, crash: [n2, n3]}
  - {at: 5s, restart: [n2, n3]}
  - {at: 30s, stop: [n2, n3]}
  - {at: 32s, restart: [n2, n3], config: bridge, bootstrap: true}
  - {at: 60s, crash: n1}
  - {at: 130s, for: 5s, pause: leader}
  - {after: 135s, when: lease_extended, then: 1ms, trigger: safe_mode, on: leader}
