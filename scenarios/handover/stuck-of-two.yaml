# Two members, so the store says who leads, and nobody promises. The leader's disk takes no writes: it hands over to the other one.
version: 2
name: stuck-of-two
description: R12, where the store is the authority a leader that cannot act needs no majority to hand over
tags: [handover, disk, authority]
seeds: 1..20
duration: 10m
cluster: {nodes: 2, config: {authority: store, poll_interval: 10s}}
network: {latency: 1ms..5ms}
targets: {modes: {runs: safe_mode, takes: 500ms}}
timeline:
  - {at: 50s, disk: read_only, of: leader}
  - {at: 60s, health: {n1: {failed_components: 3}}}
expect:
  - {event: stuck, count: 1}
  - {event: leader_elected, after: 60s, count: 1}
  - {by: 110s, target: modes, at_least: 1}
always: [handover_kept, stuck_leader_leaves]
