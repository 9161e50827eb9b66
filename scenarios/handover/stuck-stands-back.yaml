# A leader whose disk takes no writes has handed over, and then the next leader stops. The store is the authority, so the former one could lead again at once; the third member leads.
version: 2
name: stuck-stands-back
description: R12, a member whose disk refuses the ledger campaigns after the others
tags: [handover, disk, authority]
seeds: 1..20
duration: 240s
cluster: {nodes: 3, config: {authority: store, poll_interval: 10s}}
network: {latency: 1ms..5ms}
targets: {modes: {runs: safe_mode, takes: 500ms}}
timeline:
  - {at: 50s, disk: read_only, of: leader, as: old}
  - {at: 60s, health: {n1: {failed_components: 3}}}
  - {at: 120s, stop: leader}
expect:
  - {event: leader_elected, of: old, count: 0}
  - {by: 140s, after: 121s, leader: {not: old}}
