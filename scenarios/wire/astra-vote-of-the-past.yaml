# Two components of each member fail. n2 votes for safe mode, and the store gets that command 25 s late. Meanwhile n2 has
# been restarted, is well, and has said so. The old vote then stands in n2's key for up to a heartbeat. Its timestamp is
# earlier than that of the vote which n1 has read already, so it does not count: n1 is alone with its opinion.
version: 2
name: astra-vote-of-the-past
description: R8, a vote that the store writes late does not count
seeds: 1..20
duration: 90s
tags: [wire]
cluster: {process: muster, nodes: 2, config: {coordinator: {type: redis, wire: astra}}}
network: {latency: 1ms..5ms}
health:
  n1: [{at: 30s, failed_components: 2}]
  n2: [{at: 30s, failed_components: 2}, {at: 36s, failed_components: 0}]
timeline:
  - {at: 34500ms, link: n2-store, latency: 25s}
  - {at: 35900ms, crash: n2}
  - {at: 36s, link: n2-store, latency: 1ms}
  - {at: 37s, restart: n2}
expect:
  - {by: 29s, event: consensus_applied, of: n1, at_least: 1}
  - {after: 40s, by: 90s, event: consensus_applied, of: n1, count: 0}
always: [decision_agreed]
