# The third voter of a new cluster comes late. Meanwhile one of the others loses its disk, one is cut off, and Redis
# forgets everything: with `bootstrap: all` nobody has voted yet, so nobody can vote twice.
version: 2
name: stock-founding
description: what muster fuzz starts from holds without faults
duration: 60s
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: ${NODES:3}
  config:
    authority: voters
    bootstrap: all
    lease_ttl: 4s
    renew_every: 800ms
    renew_deadline: 2600ms
    request_timeout: 250ms
    poll_every: 400ms
    heartbeat_every: 800ms
    vote_ttl: 4800ms
    health_ttl: 9600ms
timeline:
  - {at: 0s, partition: [[n3], [store]], for: 12s}
  - {at: 10s, crash: n1, disk: lost}
  - {at: 10s, partition: [[n2], [store]], for: 14s}
  - {at: 10s, store: flushall}
  - {at: 11s, restart: n1}
fuzz: {surroundings: true, length: 1ms..2s, count: 1..8}
eventually: [leader_returns, members_listed]
assumptions: {durable_voters: true}  # it holds all the same
