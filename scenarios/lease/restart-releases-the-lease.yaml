# Only the leader's daemon dies, and it is restarted after 2 s.
version: 2
name: restart-releases-the-lease
description: R22, a restarted member releases the lease of its previous incarnation
tags: [lease, crash]
seeds: 1..20
duration: 70s
cluster: {nodes: 3, config: {while_leading: [service]}}
timeline:
  - {at: 1s, program: all, stops_in: 100ms}
  - {at: 30s..36s, crash: leader, disk: cached, for: 2s}
expect:
  - {event: predecessor_released, count: 1}
  - {leaderless: {longest: 3s}}
always: [own_record, one_program, program_within_lease]
