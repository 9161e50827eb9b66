# The machine of a new voter loses its power while its first state is on its way to the disk. It has promised
# nothing, so it gets its vote by itself as soon as the others remember it.
version: 2
name: first-state-torn
description: R7, a voter whose first state was cut short is as new as before
tags: [voter, disk, crash, start]
seeds: 1..50
duration: 120s
cluster: {nodes: 3}
disk: {sync: 5ms..20ms}
timeline:
  - {when: out.disk, after: 100ms, of: n1, then: 1ms, crash: n1, disk: torn, for: 3s}
  - {at: 60s, crash: n2}
expect:
  - {event: voter_unfit, count: 0}
  - {by: 110s, after: 90s, leader: any}
always: [one_valid_lease, one_leader_per_epoch]
eventually: [leader_returns]
