# Two members in the east and one in the west have failed. The leader may have all of them under recovery at once, but not
# in two zones: the other zone waits until the first is done, verification included.
version: 2
name: one-zone-at-a-time
description: at most max_zones zones have members under recovery
seeds: 1..10
include: policies.inc.yaml
duration: 4m
cluster:
  config:
    poll_interval: 5s
    advanced: {max_concurrent_actions: 3, verification_delay_seconds: 10, max_verification_attempts: 1}
    cooldowns: {safe_mode: 1}
    blast_radius: {share: 100%, min_healthy_share: 0%, zones: {east: [n1, n2], west: [n3]}}
health:
  n1: [{at: 30s, failed_components: 2}]
  n2: [{at: 30s, failed_components: 2}]
  n3: [{at: 30s, failed_components: 2}]
targets: {safety: {runs: safe_mode, takes: 5s}}
expect:
  - {result: skipped_blast_radius, action: safe_mode, at_least: 1}
  - {at: 4m, target: safety, at_least: 3}
always: [blast_radius_kept]
