# All disks and Redis are lost, and the cluster is founded again at epoch 1. The target remembers the old epochs.
version: 2
name: stock-rebuilt-cluster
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
    seal_targets: true
assumptions: {durable_voters: false}
targets:
  modes: {runs: safe_mode}
timeline:
  - {at: 7s, step_down: leader, every: 3s, count: 2}
  - {at: 14s, crash: all, disk: lost}
  - {at: 15s, store: flushall}
  - {at: 20s, restart: all, bootstrap: true}
  - {at: 30s..40s, trigger: safe_mode}
fuzz: {surroundings: true, count: 1..8}
