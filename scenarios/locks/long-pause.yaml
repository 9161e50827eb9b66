# The holder stands still for longer than the key lives: a long garbage collection, a virtual machine that is moved, a
# laptop that sleeps. When it wakes up it goes on as if nothing had happened, and asks the store only then.
# What helps: look at your own clock before you go on (own-clock.lua), or a target that knows the newest token (fenced.lua).
include: [locks.inc.yaml]
name: long-pause
description: a holder that wakes up goes on with a lock that another has
seeds: 1..20
cluster: {process: token.lua}
timeline:
  - {when: leader_elected, then: 1500ms, for: 5s, pause: leader}
expect_failure: one_leader
