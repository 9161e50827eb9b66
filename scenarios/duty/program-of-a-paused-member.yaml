# The leader stands still for longer than its lease, while its program goes on and ignores TERM. When the member wakes
# up, another one leads.
version: 2
name: program-of-a-paused-member
description: R17, the guard ends the program within the lease of a member that stands still
tags: [duty, pause]
seeds: 1..30
duration: 80s
cluster: {nodes: 3, config: {while_leading: [scheduler]}}
timeline:
  - {at: 20s, program: all, stops_in: 1h}
  - {at: 30s..33s, pause: leader, for: 30s, as: old}
expect:
  - {after: 30s, by: 48s, event: program_down, of: old}
  - {after: 34s, by: 55s, event: program_up}
  - {event: program_failed, count: 0}
always: [one_program, program_within_lease, program_restarted]
