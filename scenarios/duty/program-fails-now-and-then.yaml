# Every run fails after 25 s. That is longer than reset_after, so no failure is the second in a row.
version: 2
name: program-fails-now-and-then
description: R17, a long run ends a row of failures
tags: [duty]
seeds: 1..30
duration: 160s
cluster: {nodes: 3, config: {while_leading: [scheduler], restarts: {max: 1, reset_after: 20s}}}
timeline:
  - {at: 1s, program: all, exits_after: 25s}
expect:
  - {event: program_failed, count: 5}
  - {event: leader_elected, count: 1}
always: [one_program, program_within_lease, program_restarted]
