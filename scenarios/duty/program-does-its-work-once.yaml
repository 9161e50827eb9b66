# As with muster-lead, each member shuts down when its program has ended. The three programs run one after the other.
# Redis is the authority, for the last member has no majority.
version: 2
name: program-does-its-work-once
description: R17, a member that is to stop on exit leaves when its program has ended
tags: [duty]
seeds: 1..30
duration: 60s
cluster: {nodes: 3, config: {authority: store, while_leading: [backup], on_exit: stop}}
timeline:
  - {at: 0s, program: all, exits_after: 5s, code: 0}
expect:
  - {event: program_up, count: 3}
  - {by: 35s, event: stopped, count: 3}
always: [one_program, program_within_lease, program_restarted]
