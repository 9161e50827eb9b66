# Nobody reaches the target of safe mode. The leader asks the others, says so once, and leads on: handing over would change nothing.
version: 2
name: nobody-reaches-the-target
description: R12, no two members hand over back and forth
tags: [handover, partition]
seeds: 1..20
duration: 10m
cluster: {nodes: 3, config: {poll_interval: 10s, cooldowns: {safe_mode: 60s}}}
network: {latency: 1ms..5ms}
targets: {modes: {runs: safe_mode, takes: 500ms}}
timeline:
  - {at: 50s, partition: [[all], [modes]]}
  - {at: 60s, health: {n1: {failed_components: 3}}}
expect:
  - {event: leader_lost, count: 0}
  - {event: stuck, count: 1}
