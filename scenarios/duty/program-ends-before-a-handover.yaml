# A switchover and a shutdown keep the leadership until the program has ended. The next program starts right after
# that.
version: 2
name: program-ends-before-a-handover
description: R17, a planned handover waits for the program
tags: [duty, operator]
seeds: 1..30
duration: 70s
cluster: {nodes: 3, config: {while_leading: [scheduler]}}
timeline:
  - {at: 20s, program: all, stops_in: 3s}
  - {at: 29s, name: follower, as: next}
  - {at: 30s, switchover: next}
  - {at: 50s, stop: leader}
expect:
  - {after: 33s, by: 34s, event: program_up, of: next}
  - {after: 53s, by: 55s, event: program_up}
  - {event: program_up, count: 3}
always: [one_program, program_within_lease, program_restarted]
