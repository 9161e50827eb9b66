# A known limit, which the config check warns of: Redis drops each record before the next heartbeat, so healthy
# members look absent and a storm begins without a fault.
version: 2
name: heartbeats-expire
description: vote_ttl must outlast a heartbeat
tags: [enhanced]
seeds: 1..3
duration: 60s
cluster:
  nodes: 3
  config: {orchestrator: enhanced, heartbeat_every: 5s, vote_ttl: 2s, poll_interval: 1s, blast_radius: {}}
expect: [{event: storm, at_least: 1}]
