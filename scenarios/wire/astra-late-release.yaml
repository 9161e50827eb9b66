# n1 shuts down, and its command that gives the lock back is held up on its way. Meanwhile n1 is restarted and takes the
# lock again. The late command names another attempt than the one beside the lock, so the lock stays. n1 stands still at
# that time: without the lock it would lead by its own clock, beside whoever had taken it.
include: astra.inc.yaml
name: astra-late-release
description: R15, a late release leaves the lock that the same member has taken since
timeline: # n1 leads
  - {at: 0s, crash: [n2, n3]}
  - {at: 5s, restart: [n2, n3]}
  - {at: 39s, link: n1-store, latency: 12s}
  - {at: 39100ms, stop: n1}
  - {at: 39200ms, crash: n1}
  - {at: 39300ms, link: n1-store, latency: 1ms}
  - {at: 39400ms, restart: n1}
  - {at: 48s, pause: n1, for: 10s}
expect:
  - {at: 38s, leader: n1}
  - {during: [41s, 47999ms], leader: n1}
  - {during: [48s, 57999ms], leader: none}
  - {during: [58s, 80s], leader: n1}
always: [one_valid_lease, one_leader_per_epoch]
