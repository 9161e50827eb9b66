# Four members start as new ones, three of them voters. The fourth never gets a first state, and needs
# none: it answers its own faults.
version: 2
name: bootstrapped-without-vote
description: a member without a vote runs its local actions
tags: [voter]
seeds: 1..5
duration: 2m
cluster:
  process: muster
  nodes: 4
  voters: 3
  config: {orchestrator: enhanced, poll_interval: 5s, thresholds: {circuit_open_duration: 10}}
health: {n4: [{at: 30s, circuit_breaker: OPEN}]}
targets: {breaker: {runs: circuit_restart}}
expect:
  - {by: 60s, target: breaker, at_least: 1}
