# One member has a config without ECLIPSE. It is in dry run while the cluster is in that phase, and acts again afterwards.
version: 2
name: stock-older-config
description: what muster fuzz starts from holds without faults
duration: 32s
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: ${NODES:3}
  config:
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
    initial_phase: NOMINAL_OPS
    phases: {NOMINAL_OPS: {}, ECLIPSE: {forbidden_actions: [RESTART_SERVICE]}, SAFE_MODE: {}}
    transitions: {NOMINAL_OPS: [ECLIPSE, SAFE_MODE], ECLIPSE: [NOMINAL_OPS, SAFE_MODE], SAFE_MODE: [NOMINAL_OPS]}
    thresholds: {circuit_open_duration: 1s}
    cooldowns: {circuit_restart: 2}
    advanced: {verify_recovery_success: false, max_actions_per_hour: 64}
  configs:
    older: {phases: null, transitions: null}
health:
  n2: [{at: 4s, circuit_breaker: OPEN}]
targets:
  things: {runs: default, takes: 200ms}
timeline:
  - {at: 7s, stop: n2}
  - {at: 8s, restart: n2, config: older}
  - {at: 6s..12s, phase: ECLIPSE, on: n1}
  - {at: 13s..18s, phase: NOMINAL_OPS, on: n1}
fuzz:
  surroundings: true
  length: 100ms..10s
  count: 1..6
  often: [phase, phase, crash, crash, crash_torn, stop, pause, partition, link, store_flushall,
          switchover, dry_run]
  without: [others]
eventually: [leader_returns, members_listed, intents_end]
