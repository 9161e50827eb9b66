# A custom policy repairs two members.
version: 2
name: stock-self-test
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
targets:
  things: {runs: default, takes: 300ms}
  machines: {runs: repair, takes: 1s, heals: subject, harms: subject}
timeline:
  - {at: 9s, health: {n1: {system: FAILED}}}
  - {at: 18s, health: {any: {system: FAILED}}, optional: true}
fuzz: {surroundings: true, often: [health, target, crash, store_crash]}
eventually: [leader_returns, members_listed, intents_end]
