# Redis answers within the request timeout, but a new connection and its first request together take longer than that.
# Then every connection breaks. The attempt to connect outlives the request that began it, so the leader leads on.
include: ../lease.inc.yaml
name: far-after-a-reset
description: a member that is far from Redis gets a new connection, and keeps its lease
tags: [store, network]
duration: 85s
timeline:
  - {at: 24s, for: 42s, link: all-store, latency: 260ms}
  - {at: 36s..39s, store: reset}
expect:
  - {during: [20s, 85s], leaderless: {longest: 0s}}
