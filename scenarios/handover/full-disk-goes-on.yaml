# The leader's disk becomes full, and stays so. The room of its files was kept free from the start on, so the ledger is stored and safe mode runs.
version: 2
name: full-disk-goes-on
description: R16, a full disk refuses what needs new space, and a leader needs none to act
tags: [handover, disk]
seeds: 1..20
duration: 180s
cluster: {nodes: 3, config: {poll_interval: 10s}}
network: {latency: 1ms..5ms}
targets: {modes: {runs: safe_mode, takes: 500ms}}
timeline:
  - {at: 50s, disk: full, of: leader}
  - {at: 60s, health: {n1: {failed_components: 3}}}
expect:
  - {event: leader_lost, count: 0}
  - {by: 76s, target: modes, at_least: 1}
eventually: [leader_returns, faults_answered]
