# The same cut, but the store stands on the smaller side. Two of five can take the record there, and
# renew it; they lead nothing, as three promises are needed.
include: ../lease.inc.yaml
name: minority-with-store
description: R3, whoever has the store has not the majority
tags: [partition, quorum]
duration: 120s
cluster: {nodes: 5}
timeline:
  - {at: 30s, for: 40s, partition: [[n1, n2, store], [n3, n4, n5]]}
expect:
  - {during: [46s, 70s], leader: none}
  - {by: 92s, after: 70s, leader: any}
eventually: [leader_returns, members_listed, leadership_stable]
