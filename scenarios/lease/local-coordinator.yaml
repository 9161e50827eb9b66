# One process that is its own cluster: no store, and so none that can be lost. It leads as soon as
# its epoch is on the disk; each life takes a higher one, so that a target refuses what an earlier
# life has left on its way.
version: 2
name: local-coordinator
description: the local coordinator always leads, under an epoch of its own
tags: [local]
seeds: 1..20
duration: 120s
cluster:
  process: muster
  nodes: 1
  config:
    coordinator: {type: local}
    poll_interval: 5s
    cooldowns: {safe_mode: 20s}
network: {latency: 1ms..5ms}
health: {n1: [{at: 20s, failed_components: 3}]}
targets: {valve: {runs: safe_mode, takes: 2s, heals: n1}}
timeline:
  - {at: 10s, for: 80s, partition: [[n1], [store]], optional: true}
  - {at: 26s, crash: n1}
  - {at: 40s, restart: n1}
  - {at: 60s, health: {n1: {failed_components: 2}}}
  - {at: 80s, for: 20s, pause: n1}
  - {at: 105s, for: 2s, crash: n1}
  - {at: 112s, for: 2s, crash: n1}
expect:
  - {at: 5s, leader: n1}
  - {by: 45s, after: 40s, leader: n1}
  - {event: leader_elected, count: 4}
  - {target: valve, at_least: 2}
  - {at: 119s, mode: PRIMARY}
always: [one_leader_per_epoch, one_valid_lease, promise_only_rises, effect_epoch]
eventually: [intents_end]
