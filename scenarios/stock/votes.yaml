# Members that see different things, and agree or do not; without the store they freeze.
version: 2
name: stock-votes
description: what muster fuzz starts from holds without faults
duration: 60s
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: ${NODES:3}
  config:
    authority: store
    store_lost: freeze
    lease_ttl: 6s
    renew_every: 1200ms
    renew_deadline: 4s
    request_timeout: 400ms
    poll_every: 600ms
    heartbeat_every: 1200ms
    vote_ttl: 18s
    health_ttl: 36s
    poll_interval: 1s
    cooldowns: {circuit_restart: 2, cache_purge: 2, safe_mode: 4}
    thresholds: {circuit_open_duration: 1s}
targets:
  things: {runs: default, takes: 100ms}
fuzz:
  surroundings: true
  often: [crash, stop, pause, partition, partition_one_way, link, health, trigger, store_crash,
          step_down]
  without: [others]
eventually: [leader_returns, members_listed, leadership_stable, intents_end, decision_reaches_all]
