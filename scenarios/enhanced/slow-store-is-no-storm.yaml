# The heartbeats go stale while a poll is in flight, and no request fails.
version: 2
name: slow-store-is-no-storm
description: a Redis that answers late does not count as a storm
tags: [enhanced]
seeds: 1..5
duration: 150s
cluster:
  nodes: 3
  config: {orchestrator: enhanced, blast_radius: {}, heartbeat_every: 1s, poll_interval: 1s,
           lease_ttl: 60s, request_timeout: 15s}
timeline: [{at: 100s, for: 5s, store: slow, latency: 6s}]
expect: [{event: storm, count: 0}]
