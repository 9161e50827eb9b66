# Two disks of three take no writes, so no other member could get its promises. The leader leads on, and acts as soon as its own disk takes the ledger.
version: 2
name: stuck-without-a-successor
description: R12, a leader that cannot act leads on where no majority can promise another one
tags: [handover, disk]
seeds: 1..20
duration: 10m
cluster: {nodes: 3, config: {poll_interval: 10s}}
network: {latency: 1ms..5ms}
targets: {modes: {runs: safe_mode, takes: 500ms}}
timeline:
  - {at: 50s, disk: read_only, of: leader, as: old}
  - {at: 50s, disk: read_only, of: follower}
  - {at: 60s, health: {n1: {failed_components: 3}}}
  - {at: 300s, disk: good, of: old}
expect:
  - {event: leader_lost, count: 0}
  - {at: 299s, event: stuck, count: 1}
  - {at: 299s, target: modes, accepted: 0}
  - {by: 320s, target: modes, at_least: 1}
