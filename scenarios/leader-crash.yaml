# The leader dies at 30 s. Its record stays in the store until its TTL ends, and no voter promises again
# before a full lease after its last echo: the next leader comes within lease_ttl + 2 x renew_every.
version: 2
name: leader-crash
description: R5, a follower leads only after the lease ran out
tags: [lease, crash]
seeds: 1..20
duration: 90s
cluster: {process: muster, nodes: 3, config: {lease_ttl: 15s}}
network: {latency: 1ms..5ms, links: {n1-store: {latency: 80ms}}}
health: {n2: [{at: 20s, failed_components: 3}]}
targets: {valve: {runs: safe_mode, result: hang, for: 40s, heals: n2}}
timeline:
  - {at: 30s, crash: leader, as: old}
  - {after: 30s, when: leader_elected, restart: old}
  - {at: 60s, for: 5s, partition: [[n1], [n2, n3, store]]}
expect: [{by: 52s, leader: {not: old}}]
always: [one_leader_per_epoch]
