# The holder of own-clock.lua is paused while the answer to its renewal is on its way. When it wakes up, that answer says
# "renewed", but the key has expired since: the holder must look at its clock before it waits again.
include: ../../scenarios/locks/locks.inc.yaml
name: lock-renewed-before-a-pause
description: a holder that looks at its own clock stops in its first step after a pause
seeds: 1..20
cluster: {process: ../../scenarios/locks/own-clock.lua}
timeline:
  - {when: leader_elected, then: 10us, for: 5s, pause: leader}
always: [one_leader]
