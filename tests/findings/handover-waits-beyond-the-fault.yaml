# The leader cannot reach its target and decides to hand over. Its running action ends 8 s after the partition, and
# only then does it step down; `leadership_stable` saw no reason for that. Found by muster fuzz.
version: 2
name: handover-waits-beyond-the-fault
description: a handover that was decided during a fault belongs to that fault
seeds: 1..10
duration: 70s
cluster:
  nodes: 3
  config: {lease_ttl: 4s, cooldowns: {safe_mode: 1s}, recovery_actions: {safe_mode: {timeout: 12s}}}
health: {n1: [{at: 4s, failed_components: 2}], n3: [{at: 4s, failed_components: 2}]}
targets: {modes: {runs: safe_mode, takes: 9s}}
timeline:
  - {at: 30s, for: 1s, partition: [[all], [modes]]}
  - {at: 40s, for: 20s, partition: [[leader], [modes]]}
  - {at: 50s, stop: n2}
eventually: [leadership_stable]
