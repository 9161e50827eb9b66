# Under `authority: store`, a leader's record outlives its lease by a day. A member that already has
# `authority: voters` must allow for that after a pause.
version: 2
name: dead-leader-of-another-authority
description: while the authority changes, a dead leader's decision is not applied
tags: [consensus]
seeds: 1..20
duration: 20s
cluster:
  nodes: 2
  config: {authority: store, lease_ttl: 4s, heartbeat_every: 2s}
  configs: {voters: {authority: voters}}
timeline:
  - {at: 10s, crash: follower, as: reader}
  - {at: 11s, restart: reader, config: voters}
  - {at: 11.4s, for: 7s, pause: reader}
  - {at: 13s, crash: leader}
