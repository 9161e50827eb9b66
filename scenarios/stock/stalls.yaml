# The leader stands still again and again, for less than its lease. It polls seldom, waits for a cooldown on behalf of a
# follower, and does not wait for the voters before it acts.
version: 2
name: stock-stalls
description: what muster fuzz starts from holds without faults
duration: 60s
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: ${NODES:3}
  config:
    hold_history: false
    lease_ttl: 6s
    renew_every: 1200ms
    renew_deadline: 4s
    request_timeout: 400ms
    poll_every: 600ms
    heartbeat_every: 1200ms
    vote_ttl: 8s
    health_ttl: 16s
    poll_interval: 4s
    cooldowns: {safe_mode: 5}
health:
  n2: [{at: 4s, failed_components: 2}]
targets:
  modes: {runs: safe_mode, takes: 200ms}
timeline:
  - {at: 8s, switchover: n1, optional: true}
fuzz:
  surroundings: true
  from: 10s
  nodes: [n1]
  often: [pause]
  without: [others]
  length: 700ms..2500ms
  count: 2..8
  config: {poll_interval: 3s..6s, cooldowns: {safe_mode: 2..8}}
eventually: [leader_returns, members_listed, leadership_stable, intents_end, faults_answered]
