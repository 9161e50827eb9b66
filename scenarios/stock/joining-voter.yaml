# A third voter joins two, and they have not been told yet: they lead by the old electorate.
version: 2
name: stock-joining-voter
description: what muster fuzz starts from holds without faults
duration: 60s
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: ${NODES:3}
  voters: 2
  next: [n1, n2, n3]
  config:
    authority: voters
    lease_ttl: 6s
    renew_every: 1200ms
    renew_deadline: 4s
    request_timeout: 400ms
    poll_every: 600ms
    heartbeat_every: 1200ms
    vote_ttl: 8s
    health_ttl: 16s
timeline:
  - {at: 12s, crash: n3}
  - {at: 12001ms, restart: n3, electorate: next}
  - {at: 13s, voter_init: n3, floor: 100}
fuzz: {surroundings: true}
eventually: [leader_returns, members_listed]
