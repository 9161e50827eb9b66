# A fault that lasts, and leaders that act at once: they do not wait until the voters hold what is begun, so only the lease
# stands between an action and what was believed before a pause. Members that have lost Redis freeze.
version: 2
name: stock-at-once
description: what muster fuzz starts from holds without faults
duration: 36s
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: ${NODES:3}
  config:
    hold_history: false
    store_lost: freeze
    lease_ttl: 6s
    renew_every: 1200ms
    renew_deadline: 4s
    request_timeout: 400ms
    poll_every: 600ms
    heartbeat_every: 1200ms
    vote_ttl: 8s
    health_ttl: 16s
    poll_interval: 1s
    cooldowns: {safe_mode: 2}
health:
  n1: [{at: 4s, failed_components: 2}]
  n2: [{at: 4s, failed_components: 2}]
  n3: [{at: 4s, failed_components: 2}]
targets:
  modes: {runs: safe_mode, takes: 200ms}
fuzz:
  surroundings: true
  length: 100ms..10s
  often: [pause, slow, trigger]
eventually: [leader_returns, members_listed, leadership_stable, intents_end, faults_answered]
