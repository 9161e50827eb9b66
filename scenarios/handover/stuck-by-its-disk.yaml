# The leader's disk takes no writes any more, so no ledger is stored and safe mode never starts. The leader hands over by name, and the next one enters safe mode.
version: 2
name: stuck-by-its-disk
description: R12, a leader whose disk refuses the ledger lets another one act
tags: [handover, disk]
seeds: 1..20
duration: 10m
cluster: {nodes: 3, config: {poll_interval: 10s}}
network: {latency: 1ms..5ms}
targets: {modes: {runs: safe_mode, takes: 500ms}}
timeline:
  - {at: 50s, disk: read_only, of: leader, as: old}
  - {at: 60s, health: {n1: {failed_components: 3}}}
expect:
  - {event: stuck, count: 1}
  - {event: leader_lost, of: old, count: 1}
  - {event: leader_elected, after: 60s, count: 1}
  - {target: modes, at_least: 1}
always: [handover_kept, stuck_leader_leaves]
