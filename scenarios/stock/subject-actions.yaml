# Actions run on their subjects, again and again, and outlast several renewals of the lease.
version: 2
name: stock-subject-actions
description: what muster fuzz starts from holds without faults
duration: 50s
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: ${NODES:3}
  config:
    lease_ttl: 4s
    heartbeat_every: 800ms
    vote_ttl: 4800ms
    poll_interval: 1s
    cooldowns: {safe_mode: 1s}
    recovery_actions: {safe_mode: {runs_on: subject, timeout: 8s, max_retries: 1, cooldown_per: member}}
health:
  n1: [{at: 4s, failed_components: 2}]
  n2: [{at: 4s, failed_components: 2}]
  n3: [{at: 4s, failed_components: 2}]
targets:
  modes: {runs: safe_mode, takes: 6s, on_crash: random}
fuzz: {surroundings: true, often: [partition, pause, step_down]}
eventually: [leader_returns, members_listed, leadership_stable, intents_end, faults_answered]
