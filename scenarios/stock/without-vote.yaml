# Two voters, and a member without a vote that answers its own faults. Two voters tolerate no loss, so theirs are short.
version: 2
name: stock-without-vote
description: what muster fuzz starts from holds without faults
duration: 40s
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: ${NODES:3}
  voters: 2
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
    orchestrator: enhanced
    poll_interval: 1s
    thresholds: {circuit_open_duration: 1s}
    cooldowns: {circuit_restart: 3, cache_purge: 3, safe_mode: 3}
health: {n3: [{at: 12s, circuit_breaker: OPEN}, {at: 18s, healthy: true}]}
targets:
  things: {runs: default, takes: 100ms}
fuzz: {surroundings: true, often: [health, partition, trigger], length: 1ms..10s}
eventually: [leader_returns, members_listed, leadership_stable, intents_end, faults_answered]
