# What the time to live is for: the holder dies with the lock in its hand, and 3 s later somebody else may go on.
include: [locks.inc.yaml]
name: holder-crashes
description: a crashed holder keeps nobody from the job for good
seeds: 1..20
cluster: {process: renewed.lua}
timeline:
  - {when: leader_elected, then: 1500ms, crash: leader}
expect:
  - {after: 30s, event: leader_elected, at_least: 1}
always: [one_leader]
