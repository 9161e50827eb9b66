# A member that is its own cluster stands still until its guard has stopped the program. It still leads then, and
# starts the program again at once.
version: 2
name: program-outlives-a-short-pause
description: R17, an end by the guard is no failure of the program
tags: [duty, local, pause]
seeds: 1..10
duration: 40s
cluster: {nodes: 1, config: {coordinator: {type: local}, while_leading: [scheduler]}}
timeline:
  - {at: 10s, pause: n1, for: 20s}
expect:
  - {after: 30s, by: 30100ms, event: program_up}
  - {event: program_failed, count: 0}
always: [one_program, program_within_lease, program_restarted]
