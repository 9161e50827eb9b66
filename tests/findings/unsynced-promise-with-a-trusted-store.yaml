# A voter cannot sync its promise, and restarts with `authority: store`. It joins without telling of that promise.
# `promise_only_rises` said that it takes part with it.
version: 2
name: unsynced-promise-with-a-trusted-store
description: a member that trusts the store joins without its promise
seeds: 1
duration: 10s
cluster:
  nodes: 3
  config: {lease_ttl: 4000ms, heartbeat_every: 1s}
  configs: {store: {authority: store}}
timeline:
  - {at: 4s, disk: error}
  - {at: 5s, stop: n1}
  - {at: 6s, restart: n1, config: store}
