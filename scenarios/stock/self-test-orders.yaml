# Operators steer, pause and reload a custom policy under the enhanced orchestrator.
version: 2
name: stock-self-test-orders
description: what muster fuzz starts from holds without faults
duration: 50s
tags: [stock]
cluster:
  process: muster
  nodes: ${NODES:3}
  config:
    lease_ttl: 4s
    heartbeat_every: 800ms
    vote_ttl: 4800ms
    policy: {name: self_test}
    poll_interval: 1s
    cooldowns: {isolate: 1s, repair: 3s}
    recovery_actions: {isolate: {timeout: 3s, max_retries: 1}, repair: {timeout: 3s, cooldown_per: member}}
    orchestrator: enhanced
    advanced: {verify_recovery_success: false, max_actions_per_hour: 64}
targets:
  things: {runs: default, takes: 300ms}
  machines: {runs: repair, takes: 1s, heals: subject, harms: subject}
timeline:
  - {at: 9s, health: {n1: {system: FAILED}}}
  - {at: 18s, health: {any: {system: FAILED}}, optional: true}
fuzz: {surroundings: true, often: [request, tell, reload, dry_run, pause_recovery, switchover]}
eventually: [leader_returns, members_listed, intents_end]
