# The store forgets every key and the leader dies at once. The voters have the ledger on their
# disks, and write it again with their heartbeats.
include: handover.inc.yaml
name: cooldown-survives-the-store
description: R16, a cooldown survives a store that loses everything together with the leader
tags: [handover, cooldown, crash, store]
timeline:
  - {when: action_ended, then: 5s, store: flushall}
  - {when: action_ended, then: 5s, crash: leader, as: old}
expect:
  - {by: 80s, after: 40s, leader: {not: old}}
  - {at: 91s, target: modes, accepted: 1}
  - {by: 120s, target: modes, accepted: 2}
