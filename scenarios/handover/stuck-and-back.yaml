# The leader with a dead disk has handed over when the new leader crashes. Two members are left, and one of them cannot promise: nobody leads. Its disk works again, and there is a leader.
version: 2
name: stuck-and-back
description: R12, a member whose disk takes writes again votes and leads as before
tags: [handover, disk, crash]
seeds: 1..20
duration: 240s
cluster: {nodes: 3, config: {poll_interval: 10s}}
network: {latency: 1ms..5ms}
targets: {modes: {runs: safe_mode, takes: 500ms}}
timeline:
  - {at: 50s, disk: read_only, of: leader, as: old}
  - {at: 60s, health: {n1: {failed_components: 3}}}
  - {at: 120s, crash: leader}
  - {at: 160s, disk: good, of: old}
expect:
  - {after: 60s, by: 119s, leader: {not: old}}
  - {at: 160s, leader: none}
  - {by: 185s, after: 161s, leader: any}
eventually: [leader_returns]
