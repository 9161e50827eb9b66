# Actions run on subjects that get duplicated or restored, at a target that checks nothing itself.
version: 2
name: stock-subject-twins
description: what muster fuzz starts from holds without faults
duration: 50s
tags: [stock]
lenient: true
assumptions: {unique_ids: false, durable_voters: false, fencing_targets: false}
cluster:
  process: muster
  nodes: ${NODES:3}
  config:
    lease_ttl: 4s
    heartbeat_every: 800ms
    vote_ttl: 4800ms
    poll_interval: 500ms
    cooldowns: {safe_mode: 500ms}
    recovery_actions: {safe_mode: {runs_on: subject, timeout: 3s, max_retries: 1, cooldown_per: member}}
health:
  n1: [{at: 4s, failed_components: 2}]
  n2: [{at: 4s, failed_components: 2}]
  n3: [{at: 4s, failed_components: 2}]
targets:
  modes: {runs: safe_mode, takes: 700ms, fences: false, deduplicates: false, on_crash: random}
fuzz: {surroundings: true, often: [twin, disk_dump, disk_restore, partition]}
eventually: [intents_end]
