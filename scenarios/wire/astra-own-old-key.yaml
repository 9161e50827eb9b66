# The leader dies and is back at once. Its own name stands in the lock. The origin tried SET NX and was
# kept out by its own old key until the TTL; here the lock is taken again.
include: astra.inc.yaml
name: astra-own-old-key
description: a restart is not blocked by its own old key
duration: 100s
timeline:
  - {at: 20s, crash: leader, as: old}
  - {at: 21s, restart: old}
expect:
  - {by: 24s, after: 21s, leader: old}
  - {during: [24s, 100s], leader: old}
always: [one_valid_lease, one_leader_per_epoch]
eventually: [leader_returns]
