# An operator lowers lease_ttl from 30s to 15s by a rolling restart. A voter that has backed a long
# lease restarts with the short lease_ttl while that leader stands still: its disk remembers for how
# long it has to wait.
include: ../lease.inc.yaml
name: lease-ttl-lowered
description: R5, the length of a lease stands beside the promise on the voter's disk
tags: [settings, pause, store]
seeds: 1..50
duration: 260s
cluster: {config: {lease_ttl: 30s}, configs: {shorter: {lease_ttl: 15s}}}
timeline:
  - {at: 50s, switchover: n1, optional: true}
  - {at: 80s, pause: n1, for: 27s}
  - {at: 80500ms, store: evict, key: leader}
  - {at: 81s, crash: [n2, n3]}
  - {at: 82s, restart: [n2, n3], config: shorter}
  - {at: 160s, stop: n1}
  - {at: 161s, restart: n1, config: shorter}
  - {at: 210s, crash: leader, as: last}
expect:
  - {by: 150s, after: 110s, leader: any}
  - {by: 250s, after: 211s, leader: {not: last}}
eventually: [leader_returns]
