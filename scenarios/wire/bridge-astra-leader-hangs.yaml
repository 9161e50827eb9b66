# Two bridges, and the origin's leader that hangs. They have the majority, and do not have the lock: nobody
# else leads until its TTL has ended. Then one of them leads with both; when the hanging one wakes it
# finds its time over.
include: bridge.inc.yaml
name: bridge-astra-leader-hangs
description: a bridge leads only when it holds the origin's lock besides
duration: 140s
timeline: # n1 leads
  - {at: 0s, crash: [n2, n3]}
  - {at: 5s, restart: [n2, n3]}
  - {at: 30s, stop: [n2, n3]}
  - {at: 32s, restart: [n2, n3], config: bridge, bootstrap: true}
  - {at: 70s, pause: n1, for: 45s}
expect:
  - {during: [2s, 69s], leader: n1}
  - {by: 112s, after: 72s, leader: {not: n1}}
  - {at: 139s, leader: {not: n1}}
  - {event: wire_settled, count: 0}
always: [one_valid_lease, one_leader_per_epoch, lease_has_majority]
