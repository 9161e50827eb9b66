# A node's health source falls silent. Its health is unknown, which is not "healthy": its score
# falls, nothing is done on it, and no fault that is known is forgotten.
version: 2
name: silent-source
description: a missing health state is UNKNOWN and never healthy
tags: [health, origin]
seeds: 1..20
duration: 120s
cluster: {process: muster, nodes: 3, config: {poll_interval: 5s}}
targets: {breaker: {runs: circuit_restart}, modes: {runs: safe_mode}}
timeline:
  - {at: 30s, for: 40s, partition: [[n1], [health]]}
expect:
  - {by: 40s, after: 30s, event: health, of: n1}
  - {by: 80s, after: 70s, event: health, of: n1}
  - {event: action_started, count: 0}
  - {event: leader_lost, count: 0}
eventually: [leader_returns, leadership_stable]
