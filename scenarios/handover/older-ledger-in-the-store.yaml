# After the second action the store is put back to the time of the first one, and the leader dies:
# the records that its successor reads first are old, and so are the ledgers. What counts is what
# the voters hold.
include: handover.inc.yaml
name: older-ledger-in-the-store
description: R16, an older state of the store brings no older ledger back
tags: [handover, cooldown, crash, store, restore]
duration: 240s
timeline:
  - {when: action_ended, then: 5s, store: dump}
  - {after: 70s, when: action_ended, then: 2s, store: restore}
  - {after: 70s, when: action_ended, then: 2s, crash: leader, as: old}
expect:
  - {by: 130s, after: 100s, leader: {not: old}}
  - {at: 152s, target: modes, accepted: 2}
  - {by: 200s, target: modes, accepted: 3}
