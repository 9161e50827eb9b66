# Members poll far less often than they write heartbeats, so what they know of each other's health is old. One member
# gets sick, and recovery needs most of the others to be healthy.
version: 2
name: stock-rare-polls
description: what muster fuzz starts from holds without faults
duration: 200s
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: ${NODES:3}
  config:
    lease_ttl: 1m
    poll_every: 5s
    heartbeat_every: 1s
    vote_ttl: 4s
    orchestrator: enhanced
    poll_interval: 3500ms
    blast_radius: {}
health:
  n2: [{at: 70s, failed_components: 2}]
targets:
  things: {runs: default, takes: 100ms}
fuzz: {surroundings: true, often: [health, crash, partition], length: 1s..30s}
eventually: [leader_returns, members_listed, leadership_stable, intents_end]
