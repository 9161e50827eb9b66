# The leader dies when it has recovered and said so. Its successor sees the fault at its first look,
# and waits for what is left of the cooldown: 60 s from the end, not from the takeover.
include: handover.inc.yaml
name: cooldown-survives-the-leader
description: R16, a cooldown survives a failover, with its age
tags: [handover, cooldown, crash]
timeline:
  - {when: action_ended, then: 5s, crash: leader, as: old}
expect:
  - {by: 75s, after: 40s, leader: {not: old}}
  - {by: 75s, after: 40s, event: ledger_inherited, of: leader}
  - {result: skipped_cooldown, of: leader, action: safe_mode, at_least: 1}
  - {at: 91s, target: modes, accepted: 1}
  - {at: 106s, target: modes, accepted: 2}
