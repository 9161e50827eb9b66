# The leader reaches one target, the others the other one. None can do more than another, so the leader leads on.
version: 2
name: each-reaches-another-target
description: R12, a leader hands over only to a member that reaches all that it reaches, and more
tags: [handover, partition]
seeds: 1..20
duration: 10m
cluster: {nodes: 3, config: {poll_interval: 10s, cooldowns: {safe_mode: 60s}, recovery_actions: {restart_radio: {}}}}
network: {latency: 1ms..5ms}
targets: {modes: {runs: safe_mode, takes: 500ms}, radio: {runs: restart_radio}}
timeline:
  - {at: 50s, partition: [[leader], [modes]]}
  - {at: 50s, partition: [[followers], [radio]]}
  - {at: 60s, health: {n1: {failed_components: 3}}}
expect:
  - {event: leader_lost, count: 0}
  - {event: stuck, count: 1}
