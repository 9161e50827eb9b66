# The leader's process is killed, and its machine goes on. The guard stops the program, which ignores TERM.
version: 2
name: program-of-a-killed-member
description: R17, the guard ends the program of a member that has died
tags: [duty, crash]
seeds: 1..30
duration: 70s
cluster: {nodes: 3, config: {while_leading: [scheduler]}}
timeline:
  - {at: 20s, program: all, stops_in: 1h}
  - {at: 30s..33s, crash: leader, disk: cached, as: old}
expect:
  - {after: 30s, by: 38100ms, event: program_down, of: old}
  - {after: 34s, by: 55s, event: program_up}
always: [one_program, program_within_lease, program_restarted]
