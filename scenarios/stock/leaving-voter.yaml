# One of three voters leaves: it is started with the next electorate, and much later the others are.
version: 2
name: stock-leaving-voter
description: what muster fuzz starts from holds without faults
duration: 90s
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: ${NODES:3}
  voters: 3
  next: [n1, n2]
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
  - {at: 10s, crash: n3}
  - {at: 10001ms, restart: n3, electorate: next}
  - {at: 40s, crash: [n1, n2]}
  - {at: 40001ms, restart: [n1, n2], electorate: next}
fuzz: {surroundings: true}
eventually: [leader_returns, members_listed]
