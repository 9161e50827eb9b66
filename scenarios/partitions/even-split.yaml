# Four voters are split in halves. Two of four are no majority on either side, with the store or
# without it: nobody leads until the network heals.
include: ../lease.inc.yaml
name: even-split
description: R4, half of the voters is no majority
tags: [partition, quorum]
duration: 120s
cluster: {nodes: 4}
timeline:
  - {at: 30s, for: 40s, partition: [[n1, n2], [n3, n4, store]]}
expect:
  - {during: [46s, 70s], leader: none}
  - {by: 92s, after: 70s, leader: any}
eventually: [leader_returns, members_listed, leadership_stable]
