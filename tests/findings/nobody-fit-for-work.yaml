# The health of all members is FAILED for good: nobody is given work.
version: 2
name: nobody-fit-for-work
description: who has nobody to give work to owes no end of it
seeds: 1..3
duration: 60s
cluster:
  nodes: 3
  config: {lease_ttl: 6s, renew_every: 1200ms, renew_deadline: 4s, poll_every: 600ms, heartbeat_every: 1s, vote_ttl: 6s, work_items: 16, work_timeout: 2400ms}
timeline:
  - {at: 8s, work: {id: w0, action: cache_purge}, on: n1}
  - {at: 10s, health: {n1: {system: FAILED, circuit_breaker: OPEN}}}
  - {at: 10s, health: {n2: {system: FAILED, circuit_breaker: OPEN}}}
  - {at: 10s, health: {n3: {system: FAILED, circuit_breaker: OPEN}}}
  - {at: 15s, work: {id: w1, action: cache_purge}, on: n1}
eventually: [work_ends]
