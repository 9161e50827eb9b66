# Heartbeats come faster than a request times out, and the store is out of reach for a while: the next
# heartbeat is due when the answers to the last one are not there. What is under way is not asked again.
version: 2
name: quick-heartbeats
description: R11, one request of a kind is under way at a time
tags: [lease, partition]
seeds: 1..20
duration: 90s
cluster: {process: muster, nodes: 3, config: {heartbeat_every: 400ms, poll_every: 600ms}}
timeline:
  - {at: 30s, for: 4s, partition: [[all], [store]]}
  - {at: 50s, for: 4s, store: slow, latency: 700ms}
expect:
  - {event: leader_lost, count: 0}
eventually: [leader_returns, members_listed, leadership_stable]
