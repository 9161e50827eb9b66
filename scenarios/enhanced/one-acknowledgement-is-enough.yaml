# Three of five members fail. The operator acknowledges the storm on one member, and all lift their blocks. When the
# storm comes back, that acknowledgement does not count for it.
version: 2
name: one-acknowledgement-is-enough
description: R16, an acknowledgement reaches all members, and holds for one storm
seeds: 1..20
duration: 300s
cluster:
  nodes: 5
  voters: 3
  config:
    poll_interval: 5s
    blast_radius: {}
    cooldowns: {safe_mode: 10s}
    advanced: {verify_recovery_success: false, max_actions_per_hour: 30, max_safe_mode_entries_per_day: 30}
targets: {modes: {runs: safe_mode}}
timeline:
  - {at: 60s, health: &failed {n3: {failed_components: 3}, n4: {failed_components: 3}, n5: {failed_components: 3}}}
  - {at: 100s, acknowledge: n5}
  - {at: 130s, health: {n3: {healthy: true}, n4: {healthy: true}, n5: {healthy: true}}}
  - {at: 200s, health: *failed}
expect:
  - {after: 100s, by: 101s, event: storm, count: 5}
  - {after: 100s, by: 101s, event: orders_held, count: 1}
  - {after: 100s, by: 130s, event: target_started}
  - {after: 220s, by: 300s, event: target_started, count: 0}
  - {after: 200s, result: skipped_blast_radius, action: safe_mode, at_least: 1}
