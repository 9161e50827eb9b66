# The leader has no singleton service yet when a restarted voter has one. It hands over, and neither it nor the third voter
# leads again, even while that voter is down.
version: 2
name: service-is-added
description: R17, a member without the singleton service does not lead a cluster that has one
tags: [duty, settings]
seeds: 1..20
duration: 220s
cluster: {nodes: 3, configs: {serving: {while_leading: [scheduler]}}}
timeline:
  - {at: 25s, switchover: n1, optional: true}
  - {at: 30s, stop: n2}
  - {at: 31s, restart: n2, config: serving}
  - {at: 70s, switchover: n3}
  - {at: 80s, crash: n2}
  - {at: 90s, for: 1s, crash: [n1, n3]}
  - {at: 90s, store: flushall}
  - {at: 180s, restart: n2}
expect:
  - {after: 31s, by: 60s, leader: n2}
  - {after: 69s, by: 71s, event: handover_refused, count: 1}
  - {during: [81s, 180s], leader: none}
  - {at: 219s, leader: n2}
eventually: [leader_returns]
