version: 2
name: blast-radius
description: one member is under recovery at a time where the share says so
seeds: 1..5
include: policies.inc.yaml
cluster: {config: {blast_radius: {share: 10%, min_healthy_share: 0%}, poll_interval: 5s,
                   advanced: {max_concurrent_actions: 3}, cooldowns: {safe_mode: 1}}}
health:
  n1: [{at: 30s, failed_components: 2}]
  n2: [{at: 30s, failed_components: 2}]
  n3: [{at: 30s, failed_components: 2}]
targets: {safety: {runs: safe_mode, takes: 5s}}
expect:
  - {result: skipped_blast_radius, action: safe_mode, at_least: 1}
  - {at: 60s, target: safety, accepted: 1}            # being verified is under recovery, too
always: [blast_radius_kept]
