# n1 echoes the newest counter with the reading that lets it join; then a failover shows an older one, which is no
# news. `voter_waits` had missed the first echo, and took that for one. Found by muster fuzz.
version: 2
name: echo-of-the-joining
description: a counter that is older than the last echo begins no wait
seeds: 1..20
duration: 20s
cluster:
  nodes: 3
  config: {lease_ttl: 4s, renew_every: 800ms, renew_deadline: 3s, poll_every: 200ms, heartbeat_every: 1600ms}
store: {replicas: 2}
timeline:
  - {at: 4s, store: failover, replica: 2}
  - {at: 5.2s, for: 30ms, crash: followers}
  - {at: 6s, store: failover}
  - {at: 7.2s, crash: leader}
  - {at: 9s, store: failover, replica: 2}
