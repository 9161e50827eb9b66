# With a lease of five minutes a member still polls often enough to know that the others are well.
version: 2
name: long-lease-hears-heartbeats
description: poll_every follows from lease_ttl only as far as heartbeat_every
tags: [settings]
seeds: 1..10
duration: 10m
cluster: {process: muster, nodes: 3, config: {lease_ttl: 300s, orchestrator: enhanced, blast_radius: {min_healthy_share: 51%}}}
expect:
  - {event: leader_elected, count: 1}
  - {event: storm, count: 0}
