# The disks of the leader and of another voter are full when an operator tells the leader to step down. Both can still promise, so another one leads.
version: 2
name: two-full-disks
description: R16, two full disks of three take nobody the vote
tags: [handover, disk]
seeds: 1..20
duration: 180s
cluster: {nodes: 3, config: {poll_interval: 10s}}
network: {latency: 1ms..5ms}
targets: {modes: {runs: safe_mode, takes: 500ms}}
timeline:
  - {at: 50s, disk: full, of: leader, as: old}
  - {at: 50s, disk: full, of: follower}
  - {at: 60s, step_down: old}
  - {at: 100s, health: {n1: {failed_components: 3}}}
expect:
  - {after: 60s, by: 70s, leader: {not: old}}
  - {by: 118s, target: modes, at_least: 1}
eventually: [leader_returns, faults_answered]
