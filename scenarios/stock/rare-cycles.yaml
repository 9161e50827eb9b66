# A blast radius whose cycles are far apart, so that members fall ill and actions are asked for between two of them.
version: 2
name: stock-rare-cycles
description: what muster fuzz starts from holds without faults
duration: 60s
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
    poll_interval: 120s
    blast_radius: {share: 100%, min_healthy_share: 100%}
    advanced: {verify_recovery_success: false}
    cooldowns: {cache_purge: 2}
health: {n2: [{at: 30s, failed_components: 1}]}
timeline:
  - {at: 20s, trigger: cache_purge, on: n1}
  - {at: 45s, trigger: cache_purge, on: n1}
fuzz:
  surroundings: true
  length: 5s..30s
  often: [health, trigger, crash]
