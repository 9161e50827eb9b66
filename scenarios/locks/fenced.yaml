# The holder wakes up and writes, and another has the lock: its token is too low, and the target refuses the write.
include: [locks.inc.yaml]
name: fenced
description: a target that compares fencing tokens refuses an old holder
seeds: 1..20
cluster: {process: fenced.lua}
targets: {table: {runs: write, takes: 10ms}}
timeline:
  - {when: leader_elected, then: 1500ms, for: 5s, pause: leader}
expect: [{event: target_refused, at_least: 1}]
always: [writes_in_order]
