# Everybody crashes. How long that took nobody knows, so the cooldown counts from what stood in the
# ledger when it was written: never less than the truth, here some more.
include: handover.inc.yaml
name: cooldown-survives-everybody
description: R16, a cooldown survives the restart of all members
tags: [handover, cooldown, crash, restart]
timeline:
  - {when: action_ended, then: 5s, for: 3s, crash: all}
expect:
  - {by: 80s, after: 45s, event: ledger_inherited}
  - {at: 91s, target: modes, accepted: 1}
  - {at: 150s, target: modes, accepted: 2}
