# A limitation: see docs/reference/recovery-rules.md. The others' heartbeats go stale before a member considers Redis lost,
# so it counts them as failed. The storm then blocks recovery until an operator acknowledges it.
version: 1
name: outage-is-a-storm
description: with a short heartbeat_every and poll_interval, a Redis outage counts as a storm (a limitation)
tags: [enhanced]
seeds: 1..10
duration: 200s
cluster:
  nodes: 3
  config: {orchestrator: enhanced, blast_radius: {share: 10%}, heartbeat_every: 1s, poll_interval: 1s}
targets: {modes: {runs: safe_mode}}
timeline:
  - {at: 60s, for: 20s, partition: [[all], [store]]}
  - {at: 150s, trigger: safe_mode}
expect: [{event: storm, at_least: 1}, {target: modes, count: 0}]
