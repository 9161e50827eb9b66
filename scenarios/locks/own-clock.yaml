# The pause of long-pause.yaml once more. This holder looks at its own clock when it wakes up, finds that the key may have
# expired, and stops, before it has asked Redis.
include: [locks.inc.yaml]
name: own-clock
description: a holder that looks at its own clock stops in time
seeds: 1..20
cluster: {process: own-clock.lua}
timeline:
  - {when: leader_elected, then: 1500ms, for: 5s, pause: leader}
always: [one_leader]
