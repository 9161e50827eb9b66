# A bridge leads, and a member of the legacy wire looks for the lock all the time. An operator hands the leadership to the
# other bridge: the lock bears the successor's name from the moment at which the leader gives it back.
include: bridge.inc.yaml
name: bridge-hands-lock-over
description: R12, on the way from the legacy wire nobody comes before the successor
duration: 150s
timeline: # n1 leads
  - {at: 0s, crash: [n2, n3]}
  - {at: 5s, restart: [n2, n3]}
  - {at: 30s, stop: [n2, n3]}
  - {at: 32s, restart: [n2, n3], config: bridge, bootstrap: true}
  - {at: 60s, stop: n1}
  - {at: 90s, restart: n1}
  - {at: 110s, switchover: n3, optional: true} # where n3 leads already it is refused
  - {at: 130s, switchover: n2, optional: true}
expect:
  - {at: 109s, leader: {not: n1}}
  - {by: 120s, after: 110s, leader: n3}
  - {by: 140s, after: 130s, leader: n2}
  - {during: [90s, 150s], event: campaign, of: n1, count: 0}
always: [handover_kept, one_valid_lease]
