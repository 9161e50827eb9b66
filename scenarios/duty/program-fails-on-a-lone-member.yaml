# A member that is its own cluster has nobody to hand over to. It tries on, with pauses of 1, 2, 4, 8, 16, 32 and then
# 60 s.
version: 2
name: program-fails-on-a-lone-member
description: R17, without a successor the restarts go on
tags: [duty, local]
seeds: 1..10
duration: 200s
cluster: {nodes: 1, config: {coordinator: {type: local}, while_leading: [scheduler]}}
timeline:
  - {at: 0s, program: n1, exits_after: 10ms}
expect:
  - {event: program_up, count: 9}
  - {event: leader_lost, count: 0}
always: [one_program, program_within_lease, program_restarted]
