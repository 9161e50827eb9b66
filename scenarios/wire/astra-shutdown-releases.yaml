# The origin cancelled its tasks at shutdown and kept the lock. Here it is deleted, if it is still the
# own one, and a follower has it at its next look.
include: astra.inc.yaml
name: astra-shutdown-releases
description: a shutdown gives the lock back
duration: 100s
timeline:
  - {at: 20s, stop: leader, as: old}
expect:
  - {by: 21s, event: released, count: 1}
  - {by: 25s, after: 20s, leader: {not: old}}
always: [one_valid_lease, one_leader_per_epoch]
eventually: [leader_returns]
