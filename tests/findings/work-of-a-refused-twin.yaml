# n2 is started again while its twin works, and refuses. What it had accepted stays in its journal until it works again.
# `work_ends` waited for the end of it. Found by muster fuzz.
version: 2
name: work-of-a-refused-twin
description: who refuses to work beside its twin owes no end of its items
seeds: 1..20
duration: 60s
cluster:
  nodes: 3
  config:
    lease_ttl: 6s
    renew_every: 1200ms
    renew_deadline: 4s
    poll_every: 600ms
    heartbeat_every: 1s
    vote_ttl: 7s
    work_items: 16
    work_timeout: 2s
assumptions: {unique_ids: false}
timeline:
  - {at: 14s, for: 16s, store: crash}
  - {at: 20s, work: {id: w366, action: cache_purge}, on: followers}
  - {at: 20s, twin: n2}
  - {at: 30s, for: 1ms, stop: n2}
eventually: [work_ends]
