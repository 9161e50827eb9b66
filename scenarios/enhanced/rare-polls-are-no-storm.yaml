# Members poll far less often than they write heartbeats. They still count each other as healthy.
version: 2
name: rare-polls-are-no-storm
description: a storm begins only when too few members are healthy
tags: [enhanced]
seeds: 1..5
duration: 400s
cluster:
  nodes: 3
  config: {orchestrator: enhanced, lease_ttl: 2m, poll_every: 10s, heartbeat_every: 2s, vote_ttl: 8s, poll_interval: 7s, blast_radius: {}}
health: {n2: [{at: 300s, failed_components: 2}]}
expect: [{event: action_started, count: 1}]
