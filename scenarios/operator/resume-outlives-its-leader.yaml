# The recovery is paused, and resumed while n3 is down. The disk of n3 still has the pause when it takes over.
include: ../lease.inc.yaml
name: resume-outlives-its-leader
description: R16, a resume counts for the next leader, too
tags: [operator, pause]
seeds: 1..20
duration: 150s
cluster: {config: {poll_interval: 5s}}
health: {n2: [{at: 100s, failed_components: 2}]}
targets: {modes: {runs: safe_mode}}
timeline:
  - {at: 25s, switchover: n1, optional: true}
  - {at: 30s, pause_recovery: true}
  - {at: 35s, for: 15s, crash: n3}
  - {at: 40s, pause_recovery: false}
  - {at: 80s, switchover: n3}
expect:
  - {at: 100s, leader: n3}
  - {target: modes, at_least: 1}
