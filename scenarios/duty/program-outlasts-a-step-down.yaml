# The leader steps down at once, but its program takes 4 s to stop. The leader record is released only then.
version: 2
name: program-outlasts-a-step-down
description: R17, no lease is released while the program runs
tags: [duty, operator]
seeds: 1..30
duration: 50s
cluster: {nodes: 3, config: {while_leading: [scheduler]}}
timeline:
  - {at: 20s, program: all, stops_in: 4s}
  - {at: 30s, step_down: leader}
expect:
  - {after: 30s, by: 33900ms, event: released, count: 0}
  - {after: 34s, by: 36s, event: program_up}
always: [one_program, program_within_lease, program_restarted]
