# The leader recovers several members by the same action. The verification of one run ends while the next one waits for
# the voters to store the ledger. That one does not start then, because the cooldown has begun again.
version: 2
name: cooldown-begins-meanwhile
description: what is prepared asks for its cooldown again before it starts
seeds: 1..20
include: policies.inc.yaml
duration: 4m
disk: {sync: 100ms..200ms}
cluster:
  config:
    poll_interval: 5s
    advanced: {max_concurrent_actions: 3, verification_delay_seconds: 1100ms, max_verification_attempts: 1,
               max_actions_per_hour: 64, max_safe_mode_entries_per_day: 64}
    cooldowns: {safe_mode: 1}
health:
  n1: [{at: 30s, failed_components: 2}]
  n2: [{at: 30s, failed_components: 2}]
  n3: [{at: 32s, failed_components: 2}]
targets: {safety: {runs: safe_mode, takes: 5s}}
expect:
  - {target: safety, at_least: 3}
always: [cooldown_kept]
