# Work items that take longer than a member waits when it is told to stop, and others that do not; members stop often.
version: 2
name: stock-slow-work
description: what muster fuzz starts from holds without faults
duration: 80s
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: ${NODES:3}
  config: {lease_ttl: 4s, heartbeat_every: 800ms, vote_ttl: 4800ms, health_ttl: 9600ms, work_items: 16, work_timeout: 6s}
targets:
  slow: {runs: circuit_restart, takes: 4s}
  quick: {runs: cache_purge, takes: 400ms}
timeline:
  - {at: 5s, work: {id: slow, action: circuit_restart}, on: any, every: 4s, count: 8}
  - {at: 5s, work: {id: quick, action: cache_purge}, on: any, every: 900ms, count: 35}
fuzz:
  surroundings: true
  count: 1..8
  length: 100ms..20s
  often: [stop, stop, step_down, switchover, crash]
  without: [others]
eventually: [leader_returns, members_listed, leadership_stable, work_ends]
