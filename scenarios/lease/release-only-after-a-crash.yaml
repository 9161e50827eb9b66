# The restarted daemon is stopped while the old program still runs, and takes the evidence of the crash with it.
version: 2
name: release-only-after-a-crash
description: R22, a member releases only the lease of the incarnation just before it
tags: [lease, crash]
seeds: 1..20
duration: 70s
cluster: {nodes: 3, config: {while_leading: [service]}}
timeline:
  - {at: 1s, program: all, stops_in: 4s}
  - {at: 30s, crash: leader, disk: cached, for: 100ms, as: old}
  - {at: 31s, stop: old, for: 1s}
expect:
  - {event: predecessor_released, count: 0}
always: [own_record]
