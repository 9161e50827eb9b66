# The leader hears the store but what it says does not arrive. Its requests time out, it steps down
# at renew_deadline; what was held is delivered later and must not revive anything.
include: ../lease.inc.yaml
name: one-way-from-leader
description: R11, a half-open connection is as good as none
tags: [partition, one_way]
duration: 120s
timeline:
  - {at: 30s, for: 30s, one_way: true, partition: [[leader], [store]]}
expect:
  - {by: 41s, event: leader_lost}
  - {by: 52s, after: 41s, leader: any}
eventually: [leader_returns, members_listed]
