# n3 loses the store for a while. If it leads, the others elect one of themselves; if it follows,
# the leader has its majority without it. Either way two nodes with the store have a leader.
include: ../lease.inc.yaml
name: one-cut-off
description: R4, one of three voters less changes nothing for the majority
tags: [partition]
duration: 120s
timeline:
  - {at: 30s, for: 40s, partition: [[n3], [n1, n2, store]]}
expect:
  - {during: [52s, 70s], leader: majority}
  - {by: 70s, after: 30s, event: member_suspect}
  - {event: store_lost, of: n3, count: 1}
eventually: [leader_returns, members_listed, leadership_stable]
