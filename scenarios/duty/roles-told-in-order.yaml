# on_change is slow, and once too slow, while the leadership changes faster. Its calls wait for each other, and a
# shutdown waits for the last one.
version: 2
name: roles-told-in-order
description: R17, on_change is told of each gain and loss, one at a time
tags: [duty]
seeds: 1..30
duration: 130s
cluster: {nodes: 3, config: {on_change: [announce]}}
timeline:
  - {at: 20s, program: all, on_change_takes: 4s}
  - {at: 30s, step_down: leader}
  - {at: 33s, step_down: leader}
  - {at: 70s, program: leader, on_change_takes: 1h}
  - {at: 71s, stop: leader, as: old}
expect:
  - {after: 81s, by: 82s, event: on_change_failed, of: old}
  - {after: 81s, by: 82s, event: stopped, of: old}
always: [roles_told]
