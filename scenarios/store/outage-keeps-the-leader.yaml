# Redis is away for longer than any lease. The leader has done nothing wrong, so it leads again afterwards: every move of the
# lead costs its applications a start.
version: 2
name: outage-keeps-the-leader
description: R12, behind an outage of the store the member that led last goes first
tags: [store, failover]
seeds: 1..50
duration: 150s
cluster: {nodes: 3}
store: {persistence: always}
timeline:
  - {at: 59s, name: leader, as: first}
  - {at: 60s, store: crash}
  - {at: 100s, store: restart}
expect:
  - {during: [110s, 150s], leader: first}
eventually: [leader_returns]
