# The store dies for three seconds and forgets nothing. The leader bridges it: its lease is not over
# and its record is still there when the store is back.
include: ../lease.inc.yaml
name: crash-always
description: R11, a short outage of the store costs no leadership
tags: [store, crash]
duration: 90s
store: {persistence: always}
timeline:
  - {after: 30s, when: lease_extended, then: 200ms, for: 3s, store: crash}
expect:
  - {event: leader_lost, count: 0}
  - {event: leader_elected, count: 1}
eventually: [leader_returns, members_listed, leadership_stable]
