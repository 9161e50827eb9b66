# Only the leader loses the store, for half a minute. It steps down at renew_deadline by its own
# clock; the others wait out the lease and elect one of themselves, and the old leader comes back as
# a follower.
include: ../lease.inc.yaml
name: leader-cut-off
description: R11, a leader that the store does not hear is no leader after renew_deadline
tags: [partition]
duration: 120s
timeline:
  - {at: 30s, for: 30s, partition: [[leader], [followers, store]]}
expect:
  - {by: 41s, event: leader_lost}
  - {by: 52s, after: 41s, leader: majority}
  - {at: 110s, leader: majority}
always: [steps_down_in_time]
eventually: [leader_returns, members_listed, leadership_stable]
