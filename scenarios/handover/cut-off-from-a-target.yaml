# The leader does not reach the target of safe mode, and the others do. It learns so when safe mode has no answer, and hands over by name.
version: 2
name: cut-off-from-a-target
description: R12, a leader that does not reach a target lets a member lead that does
tags: [handover, partition]
seeds: 1..20
duration: 10m
cluster: {nodes: 3, config: {poll_interval: 10s, cooldowns: {safe_mode: 60s}}}
network: {latency: 1ms..5ms}
targets: {modes: {runs: safe_mode, takes: 500ms}}
timeline:
  - {at: 50s, partition: [[leader], [modes]]}
  - {at: 60s, health: {n1: {failed_components: 3}}}
expect:
  - {event: stuck, count: 1}
  - {event: leader_elected, after: 60s, count: 1}
  - {target: modes, at_least: 1}
always: [handover_kept, stuck_leader_leaves]
