# Every connection to the store is reset, once a second for a while. Requests under way have
# an unknown outcome; each is read before it is written again, and the lease survives all of it.
include: ../lease.inc.yaml
name: connections-reset
description: R10, a lost connection means an unknown outcome, no more
tags: [store, reset]
duration: 90s
timeline:
  - {at: 33s, store: reset}
  - {at: 34s, reset: leader}
  - {at: 35s, store: reset}
  - {at: 36s, reset: followers}
  - {at: 37s, store: reset}
  - {at: 38s, store: reset}
expect:
  - {event: reset, at_least: 15}
  - {event: leader_lost, count: 0}
eventually: [leader_returns, members_listed]
