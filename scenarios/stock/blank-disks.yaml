# Two voters lose their disks, one after the other, and Redis forgets everything. The third one remembers them.
version: 2
name: stock-blank-disks
description: what muster fuzz starts from holds without faults
duration: 60s
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: ${NODES:3}
  config:
    authority: voters
    lease_ttl: 4s
    renew_every: 800ms
    renew_deadline: 2600ms
    request_timeout: 250ms
    poll_every: 400ms
    heartbeat_every: 800ms
    vote_ttl: 4800ms
    health_ttl: 9600ms
timeline:
  - {at: 16s, crash: n1, disk: lost}
  - {at: 17s, restart: n1}
  - {at: 28s, store: flushall}
  - {at: 28s, crash: n2, disk: lost}
  - {at: 29s, restart: n2}
fuzz: {surroundings: true, length: 1ms..2s, count: 1..8}
assumptions: {durable_voters: true}  # it holds all the same
