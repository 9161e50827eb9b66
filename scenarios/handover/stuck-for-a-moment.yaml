# The leader's disk refuses the ledger for 8 s, which is no reason to hand over.
version: 2
name: stuck-for-a-moment
description: R12, a leader hands over only when its disk has refused for a renew_deadline
tags: [handover, disk]
seeds: 1..20
duration: 180s
cluster: {nodes: 3, config: {poll_interval: 5s}}
network: {latency: 1ms..5ms}
targets: {modes: {runs: safe_mode, takes: 500ms}}
timeline:
  - {at: 50s, health: {n1: {failed_components: 3}}}
  - {when: action_prepared, for: 8s, disk: read_only, of: leader}
expect:
  - {event: leader_lost, count: 0}
  - {event: stuck, count: 0}
  - {by: 70s, target: modes, at_least: 1}
eventually: [leader_returns, faults_answered]
