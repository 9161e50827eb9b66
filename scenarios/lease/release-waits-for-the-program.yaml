# The program of the killed leader is still stopping when the daemon is back.
version: 2
name: release-waits-for-the-program
description: R22, the lease is released only after the program has exited
tags: [lease, crash]
seeds: 1..20
duration: 70s
cluster: {nodes: 3, config: {while_leading: [service]}}
timeline:
  - {at: 1s, program: all, stops_in: 4s}
  - {at: 30s..36s, crash: leader, disk: cached, for: 2s}
expect:
  - {event: predecessor_released, count: 1}
  - {leaderless: {longest: 4s..5s}}
always: [own_record, one_program, program_within_lease]
