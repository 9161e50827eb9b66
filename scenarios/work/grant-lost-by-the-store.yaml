# n1 has granted an item that must run once, and it runs. The store loses that with its last second, and the next leader
# offers the item anew while n1 stands still. n1 knows that it may have run: it ends as unknown, and runs no more.
# Found by muster fuzz.
version: 2
name: grant-lost-by-the-store
description: Work, what is not idempotent runs at most once, whatever the board says
tags: [work, store, pause]
seeds: 1..50
duration: 20s
cluster:
  nodes: 3
  config: {lease_ttl: 4s, renew_every: 800ms, renew_deadline: 3s, poll_every: 400ms, heartbeat_every: 1600ms, work_items: 16}
store: {persistence: everysec}
timeline:
  - {at: 2s, work: {id: w388, action: cache_purge}, on: any, every: 50ms, count: 2}
  - {at: 3.6s, store: reset}
  - {at: 4.5s, for: 1s, store: crash}
  - {at: 5s, for: 5s, pause: leader}
