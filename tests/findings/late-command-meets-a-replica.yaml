# A slow store is replaced by a replica, and follows it when commands of before still reach it: they change nothing,
# its new master does. `leader_record_kept` took one for the other. Found by muster fuzz.
version: 2
name: late-command-meets-a-replica
description: what a replica shows is its master's doing
seeds: 1..10
duration: 30s
cluster:
  nodes: 3
  config: {lease_ttl: 8s, renew_every: 1600ms, renew_deadline: 5s, poll_every: 400ms, heartbeat_every: 3s}
store: {replicas: 2}
timeline:
  - {at: 8.03s, for: 4s, store: slow, latency: 5.8s}
  - {at: 13s, for: 200ms, store: failover}
