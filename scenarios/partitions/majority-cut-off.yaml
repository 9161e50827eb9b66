# Every follower loses the store, the leader keeps it. Its renewals are answered, but nobody echoes
# them: a lease without a majority is none, even if the store is well.
include: ../lease.inc.yaml
name: majority-cut-off
description: R4, without a majority there is no leader, even if the store answers
tags: [partition, quorum]
duration: 120s
timeline:
  - {at: 30s, for: 40s, partition: [[leader, store], [followers]]}
expect:
  - {by: 41s, event: leader_lost}
  - {during: [46s, 70s], leader: none}
  - {by: 92s, after: 70s, leader: any}
eventually: [leader_returns, members_listed, leadership_stable]
