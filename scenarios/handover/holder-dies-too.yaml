# Five voters. The leader dies soon after its action, and another one with it, whichever that is:
# every majority that is left shares a voter with the one that held the ledger.
include: handover.inc.yaml
name: holder-dies-too
description: R16, the next majority shares a voter with the one that held
tags: [handover, cooldown, crash]
cluster: {nodes: 5}
timeline:
  - {when: action_started, then: 3s, crash: leader, as: old}
  - {when: action_started, then: 3s, crash: any}
expect:
  - {by: 90s, after: 45s, leader: {not: old}}
  - {at: 91s, target: modes, accepted: 1}
  - {by: 130s, target: modes, accepted: 2}
