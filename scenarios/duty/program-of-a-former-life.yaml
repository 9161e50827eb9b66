# A member that is its own cluster is killed, and leads again at once. Its new guard waits until the old one has
# stopped the program.
version: 2
name: program-of-a-former-life
description: R17, a new life of a member waits for the program of the former one
tags: [duty, local, crash]
seeds: 1..10
duration: 30s
cluster: {nodes: 1, config: {coordinator: {type: local}, while_leading: [scheduler]}}
timeline:
  - {at: 1s, program: n1, stops_in: 4s}
  - {at: 10s, crash: n1, disk: cached, for: 100ms}
expect:
  - {after: 14s, by: 14100ms, event: program_up}
always: [one_program, program_within_lease, program_restarted]
