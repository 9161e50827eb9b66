# n1 leads with a longer lease than the others have. n2 loses its disk while Redis has forgotten everything and answers
# slowly, so it sees the members again before their settings. It must learn how long that lease is before it votes.
# It needs polls that are rarer than heartbeats, and so gets a note.
version: 2
description: R5, a voter with a new state waits for the longest lease that it may have backed
tags: [voters, settings]
seeds: 1..100
duration: 60s
cluster:
  nodes: 3
  config: {lease_ttl: 3s, request_timeout: 200ms, heartbeat_every: 600ms}
  configs: {longer: {lease_ttl: 20s, poll_every: 1500ms}}
disk: {sync: 100ms}
assumptions: {durable_voters: true}
timeline:
  - {at: 8s, crash: n1}
  - {at: 8s, restart: n1, config: longer}
  - {at: 14s, switchover: n1}
  - {at: 20s, crash: n2, disk: lost}
  - {at: 20300ms, restart: n2}
  - {at: 20.3s..20.5s, for: 2s, every: 2.1s, count: 2, store: slow, latency: 2s}
  - {at: 21s, store: flushall}
  - {at: 21s, voter_init: n2, floor: 1000}
expect:
  - {after: 21s, event: voter_initialised, of: n2}
