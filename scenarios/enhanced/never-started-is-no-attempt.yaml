# The leader's disk fails for ten minutes, so it prepares safe mode again and again, and never starts it. None of that counts in
# the limits: when the disk is well, safe mode is entered.
version: 2
name: never-started-is-no-attempt
description: what was never started uses no limit up
seeds: 1..20
duration: 30m
cluster: {nodes: 3, config: {orchestrator: enhanced, poll_interval: 10s, cooldowns: {safe_mode: 60s}}}
network: {latency: 1ms..5ms}
targets: {modes: {runs: safe_mode, takes: 2s, heals: n1}}
timeline:
  - {at: 60s, disk: error, of: leader, for: 10m}
  - {at: 61s, health: {n1: {failed_components: 2}}}
expect:
  - {target: modes, at_least: 1}
  - {result: skipped_rate_limit, action: safe_mode, count: 0}
always: [limits_kept]
eventually: [faults_answered]
