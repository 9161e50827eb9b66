# Members trust the store, and an operator changes lease_ttl by restarts. The store's clock is set back, so that a leader's
# record stays for longer than its lease lasts.
version: 2
name: stock-trusted-lease
description: what muster fuzz starts from holds without faults
duration: 60s
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: ${NODES:3}
  config:
    authority: store
    lease_ttl: 8s
    renew_every: 800ms
    renew_deadline: 5s
    request_timeout: 250ms
    poll_every: 400ms
    heartbeat_every: 800ms
    vote_ttl: 4800ms
    health_ttl: 9600ms
  configs:
    shorter: {lease_ttl: 4s, renew_deadline: 2600ms}
timeline:
  - {at: 8s, crash: n2}
  - {at: 8s, restart: n2, config: shorter}
  - {at: 12s, clock: store, step: -60s}
fuzz: {surroundings: true, often: [pause, restart]}
eventually: [leader_returns, members_listed]
