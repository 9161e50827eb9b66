# A duplicate node with a copy of the leader's disk crashes and restarts while the leader is paused, and so
# cannot answer. It has the leader's name and promise, but its predecessor is another process.
version: 2
name: copy-releases-nothing
description: R22, a copy of the disk gives no right to release the lease
tags: [lease, crash]
seeds: 1..20
duration: 70s
cluster: {nodes: 3, config: {while_leading: [service]}}
assumptions: {unique_ids: true}  # it holds all the same
timeline:
  - {at: 29s, name: leader, as: original}
  - {at: 30s, pause: original, for: 5s}
  - {at: 30s, twin: original, as: copy}
  - {at: 31s, crash: copy, disk: cached, for: 1s}
expect:
  - {event: predecessor_released, count: 0}
  - {event: leader_elected, count: 1}
always: [own_record, one_program]
