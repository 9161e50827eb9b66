# The leader is cut off from the store. It goes on trying to renew, and steps down by its own clock
# before the lock's TTL can end. The origin believed in itself until its next renewal.
include: astra.inc.yaml
name: astra-store-cut-off
description: R11, leadership ends on the leader's own clock before the lock does
timeline:
  - {at: 40s, for: 50s, partition: [[n1], [store]]}
  - {at: 0s, crash: [n2, n3]}
  - {at: 5s, restart: [n2, n3]}
expect:
  - {at: 39s, leader: n1}
  - {by: 76s, event: leader_lost, of: n1, count: 1}
  - {by: 80s, after: 60s, leader: {not: n1}}
always: [one_valid_lease, one_leader_per_epoch, steps_down_in_time]
