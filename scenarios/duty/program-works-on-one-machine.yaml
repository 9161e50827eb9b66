# The program fails everywhere but on n3. Whoever leads first, the leadership goes round until it gets there.
version: 2
name: program-works-on-one-machine
description: R17, each voter gets its turn with a program that fails on the others
tags: [duty]
seeds: 1..30
duration: 90s
cluster: {nodes: 3, config: {while_leading: [scheduler]}}
timeline:
  - {at: 1s, program: [n1, n2], exits_after: 100ms, optional: true}
expect:
  - {at: 45s, leader: n3}
  - {after: 45s, event: program_failed, count: 0}
always: [one_program, program_within_lease, program_restarted]
