# n1 is far from the store. It asks for the leader record and is shut down before the answer is there:
# somebody else has been quicker and leads. What n1 takes back before it stops is a record of its own,
# if there is one; the leader's is not touched.
version: 2
name: stopped-while-campaigning
description: R1, only its owner releases a record
tags: [lease, shutdown, campaign]
seeds: 1..20
duration: 90s
cluster: {process: muster, nodes: 5}
network: {latency: 1ms..5ms, links: {n1-store: {latency: 60ms}}}
timeline:
  - {at: 22s, switchover: n2, optional: true}
  - {at: 30s, crash: leader}
  - {after: 31s, when: campaign, of: n1, then: 10ms, stop: n1, optional: true}
expect:
  - {at: 29s, leader: {not: n1}}
  - {by: 51s, after: 31s, leader: {not: n1}}
  - {after: 31s, by: 90s, event: leader_lost, count: 0}
eventually: [leadership_stable]
