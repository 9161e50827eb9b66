# A member restarts, writes one heartbeat, is cut off and stops. Its next heartbeat arrives long after. Two records
# so far apart do not show that it lives, so the storm goes on.
version: 2
name: late-heartbeat-of-the-dead
description: no action starts in a storm
tags: [enhanced, partition]
seeds: 1..10
duration: 50s
cluster:
  nodes: 3
  config: {orchestrator: enhanced, lease_ttl: 4s, heartbeat_every: 1s, vote_ttl: 4s, poll_interval: 500ms, blast_radius: {clear_after: 1}}
health: {n1: [{at: 24s, failed_components: 3}]}
timeline:
  - {at: 10s, for: 10s, crash: n3}
  - {at: 20.9s, for: 11s, partition: [[n3], [store]]}
  - {at: 23s, stop: n3}
expect: [{event: action_started, count: 0}]
