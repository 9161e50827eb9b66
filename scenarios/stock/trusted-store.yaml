# The usual lock: the store says who leads, and is believed.
version: 2
name: stock-trusted-store
description: what muster fuzz starts from holds without faults
duration: 60s
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: ${NODES:3}
  config:
    authority: store
    lease_ttl: 6s
    renew_every: 1200ms
    renew_deadline: 4s
    request_timeout: 400ms
    poll_every: 600ms
    heartbeat_every: 1200ms
    vote_ttl: 8s
    health_ttl: 16s
    poll_interval: 2s
targets:
  things: {runs: default, takes: 100ms}
fuzz: {surroundings: true, often: [pause, store_evict]}
eventually: [leader_returns, members_listed, leadership_stable, intents_end, faults_answered]
