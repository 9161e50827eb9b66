# A replica is promoted, but the leader stays with the old master, which takes its renewals. The
# others see the record stand still in the new one until its TTL has ended.
version: 2
seeds: 1..20
duration: 100s
tags: [authority, failover, split]
cluster: {nodes: 3, config: {authority: "${AUTHORITY}"}}
store: {replicas: 1, lag: 5ms}
timeline:
  - {at: 30s, store: failover, stay: leader}
  - {at: 70s, store: rejoin}
