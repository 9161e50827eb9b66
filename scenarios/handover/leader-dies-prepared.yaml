# The leader dies between deciding and starting: what it had only prepared starts nowhere. Its
# successor has perhaps heard of it, and counts it as just done then; else it acts itself.
include: handover.inc.yaml
name: leader-dies-prepared
description: R16, what was prepared and not held starts nothing
tags: [handover, crash]
timeline:
  - {when: action_prepared, then: 8ms, crash: leader, as: old}
  - {at: 120s, restart: old}
expect:
  - {event: action_started, of: old, count: 0}
  - {by: 75s, after: 31s, leader: {not: old}}
  - {by: 125s, target: modes, at_least: 1}
