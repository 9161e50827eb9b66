# As under muster-lead: the lease is lost in a Redis outage, and the member could lead again later.
version: 2
name: program-starts-once
description: R17, with `on_exit` set to `once`, a program that loses the lease is not started again
tags: [duty]
seeds: 1..10
duration: 100s
cluster: {nodes: 1, config: {while_leading: [migrate], on_exit: once}}
timeline:
  - {at: 35s, for: 20s, partition: [[n1], [store]]}
expect:
  - {event: program_up, count: 1}
  - {event: stopped, count: 1}
always: [one_program, program_within_lease]
