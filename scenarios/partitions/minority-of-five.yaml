# Five voters; two of them, perhaps with the leader, are cut off from the others and the store. The
# larger side has a leader within the bound, the smaller none.
include: ../lease.inc.yaml
name: minority-of-five
description: R4, a minority never leads
tags: [partition, quorum]
duration: 120s
cluster: {nodes: 5}
timeline:
  - {at: 30s, for: 40s, partition: [[n1, n2], [n3, n4, n5, store]]}
expect:
  - {by: 52s, after: 46s, leader: majority}
  - {during: [52s, 70s], leader: majority}
eventually: [leader_returns, members_listed, leadership_stable]
