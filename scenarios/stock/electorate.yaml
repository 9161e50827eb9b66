# A change of voters: a third one joins two. One of them is started with the old config once more.
version: 2
name: stock-electorate
description: what muster fuzz starts from holds without faults
duration: 120s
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
  - {at: 24s, crash: n2}
  - {at: 24001ms, restart: n2, electorate: next}
  - {at: 36s, crash: n1}
  - {at: 36001ms, restart: n1, electorate: next}
  - {at: 48s, crash: n2}
  - {at: 48001ms, restart: n2, electorate: first}
  - {at: 70s, crash: n2}
  - {at: 70001ms, restart: n2, electorate: next}
fuzz: {surroundings: true}
eventually: [leader_returns, members_listed]
