# Everybody crashes and the store is empty: what is left is on the disks.
include: handover.inc.yaml
name: everything-lost-but-the-disks
description: R16, loss of memory and of the store ends no cooldown
tags: [handover, cooldown, crash, store]
timeline:
  - {when: action_ended, then: 5s, for: 3s, crash: all}
  - {when: action_ended, then: 6s, store: flushall}
expect:
  - {by: 80s, after: 45s, event: ledger_inherited}
  - {at: 91s, target: modes, accepted: 1}
  - {at: 150s, target: modes, accepted: 2}
