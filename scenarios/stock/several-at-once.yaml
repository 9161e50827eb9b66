# Several members fail, and the leader recovers them by the same action: in turn, or at once if each has its own cooldown.
# An action may be verified sooner than the voters store that the next one begins.
version: 2
name: stock-several-at-once
description: what muster fuzz starts from holds without faults
duration: 30s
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
    poll_interval: 300ms
    cooldowns: {safe_mode: 2}
    advanced: {max_concurrent_actions: 3, verification_delay_seconds: 1, max_verification_attempts: 1,
               max_actions_per_hour: 64, max_safe_mode_entries_per_day: 64}
health:
  n1: [{at: 4s, failed_components: 2}]
  n2: [{at: 4s, failed_components: 2}]
  n3: [{at: 5s, failed_components: 2}]
targets:
  modes: {runs: safe_mode, takes: 1s}
fuzz:
  surroundings: true
  length: 100ms..10s
  often: [health, disk_slow, stop]
  config:
    recovery_actions: {safe_mode: {cooldown_per: [cluster, member]}}
    advanced: {max_concurrent_actions: [2, 3], verification_delay_seconds: 1ms..1s}
eventually: [leader_returns, members_listed, leadership_stable, intents_end, faults_answered]
