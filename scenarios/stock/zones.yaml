# Members of two zones fail. The leader recovers more than one at a time, but not in both zones.
version: 2
name: stock-zones
description: what muster fuzz starts from holds without faults
duration: 40s
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: ${NODES:3}
  config:
    lease_ttl: 6s
    renew_every: 1200ms
    renew_deadline: 4s
    request_timeout: 400ms
    poll_every: 600ms
    heartbeat_every: 1200ms
    vote_ttl: 8s
    health_ttl: 16s
    orchestrator: enhanced
    poll_interval: 1s
    recovery_actions: {safe_mode: {cooldown: 1, cooldown_per: member}}
    advanced: {max_concurrent_actions: 3, verification_delay_seconds: 1, max_verification_attempts: 1,
               max_actions_per_hour: 64, max_safe_mode_entries_per_day: 64}
    blast_radius: {share: 100%, min_healthy_share: 0%, zones: {east: [n1, n2], west: [n3]}}
health:
  n1: [{at: 4s, failed_components: 2}]
  n2: [{at: 4s, failed_components: 2}]
  n3: [{at: 4s, failed_components: 2}]
targets:
  modes: {runs: safe_mode, takes: 1s}
fuzz:
  surroundings: true
  length: 100ms..10s
  often: [health, stop]
eventually: [leader_returns, members_listed, leadership_stable, intents_end, faults_answered]
