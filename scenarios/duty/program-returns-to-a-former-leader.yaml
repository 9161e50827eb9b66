# An operator has a leader step down, and the program fails on both other machines. The former leader stands back for a
# lease_ttl, unless a leader names it; the second of them does. Found by muster fuzz.
version: 2
name: program-returns-to-a-former-leader
description: R17, a member that has stepped down takes over at once from a leader whose program fails
tags: [duty, operator]
seeds: 1..30
duration: 50s
cluster: {nodes: 3, config: {while_leading: [scheduler], restarts: {max: 0}}}
timeline:
  - {at: 29s, program: followers, exits_after: 2s, optional: true}
  - {at: 29s, program: leader, stops_in: 10ms, as: old}
  - {at: 30s, step_down: old}
expect:
  - {after: 33s, by: 40s, leader: old}
always: [handover_kept, one_program]
