# Two bridges lead beside a member that still speaks the origin's wire only. It looks for the lock all the
# time and does not get it; when one bridge dies, the other has no majority and lets the lock be, and the
# origin's member leads again.
include: bridge.inc.yaml
name: bridge-beside-astra
description: the way back is open as long as one voter speaks the origin's wire
duration: 220s
timeline: # n1 leads
  - {at: 0s, crash: [n2, n3]}
  - {at: 5s, restart: [n2, n3]}
  - {at: 30s, stop: [n2, n3]}
  - {at: 32s, restart: [n2, n3], config: bridge, bootstrap: true}
  - {at: 60s, crash: n1}
  - {at: 110s, restart: n1}
  - {at: 140s, crash: leader}
expect:
  - {by: 109s, after: 61s, leader: {not: n1}}
  - {during: [110s, 139s], leader: {not: n1}}
  - {by: 180s, after: 141s, leader: n1}
  - {event: wire_settled, count: 0}
always: [one_valid_lease, one_leader_per_epoch, lease_has_majority]
