# The program fails on the leader's machine alone. It is started again after 1, 2 and 4 s. Then the next member takes
# over, and keeps it.
version: 2
name: program-keeps-failing
description: R17, restarts with growing pauses, then a handover
tags: [duty]
seeds: 1..30
duration: 90s
cluster: {nodes: 3, config: {while_leading: [scheduler]}}
timeline:
  - {at: 45s, program: leader, exits_after: 500ms, as: broken}
expect:
  - {event: program_failed, count: 4}
  - {after: 53500ms, by: 65s, event: leader_elected}
  - {at: 89s, leader: {not: broken}}
  - {event: program_up, count: 5}
always: [one_program, program_within_lease, program_restarted]
eventually: [leader_returns, leadership_stable]
