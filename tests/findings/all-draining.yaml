# Everybody is told to stop while a local action of each hangs: until that times out they drain, and nobody takes work.
version: 2
name: all-draining
description: while everybody drains nobody can be given work
seeds: 1..20
duration: 60s
cluster:
  nodes: 3
  config:
    lease_ttl: 6s
    renew_every: 1200ms
    renew_deadline: 4s
    request_timeout: 400ms
    poll_every: 600ms
    heartbeat_every: 1200ms
    vote_ttl: 7200ms
    work_items: 16
    work_timeout: 2400ms
targets: {things: {runs: default, takes: 100ms}}
timeline:
  - {at: 14s, for: 3s, target: things, result: hang}
  - {at: 15s, trigger: cache_purge, on: all}
  - {at: 16s, work: {id: w366, action: cache_purge}, on: n1, every: 50ms, count: 3}
  - {at: 16.1s, for: 1s, stop: all}
eventually: [work_ends]
