# The leader loses Redis. It steps down at its renew_deadline, early enough for a program that needs all of its
# stop_timeout.
version: 2
name: program-of-a-cut-off-leader
description: R17, stop_timeout is taken off the lease
tags: [duty, partition]
seeds: 1..30
duration: 80s
cluster: {nodes: 3, config: {while_leading: [scheduler]}}
timeline:
  - {at: 20s, program: all, stops_in: 4900ms}
  - {at: 30s..33s, partition: [[leader], [followers, store]], for: 30s}
expect:
  - {after: 30s, by: 42s, event: program_stopping}
  - {after: 34s, by: 55s, event: program_up}
always: [one_program, program_within_lease, program_restarted]
