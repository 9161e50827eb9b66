# A release loses its reply, and is repeated only after a poll_every of more than a second.
# `own_attempt` took that wait for a record that is never given back. Found by muster fuzz.
version: 2
name: release-retried-after-a-long-poll
description: a failed release is repeated at the pace of the polls
seeds: 900004260
lenient: true
duration: 20s
cluster: {nodes: 3, config: {lease_ttl: 9s, poll_every: 1200ms, heartbeat_every: 500ms}}
network: {latency: 635us..1270us}
clocks: {n1: {drift: -219ppm}}
store: {replicas: 2}
disk: {sync: 3932us..11797us}
timeline:
  - {at: 10s, store: failover}
  - {at: 11.319s, switchover: n1}
  - {at: 11.344s, for: 7.2s, pause: followers}  # hits n2, n3
  - {at: 14s, partition: [[store.1], [store.2]]}
  - {at: 17.4s, store: lose_reply}
  - {at: 17.435s, store: lose_reply}
  - {at: 17.5s, store: failover, stay: [n2, n3]}
  - {at: 18s, store: failover}
