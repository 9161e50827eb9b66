# The same behind a proxy, or a name in DNS, that notices late. Every connection is cut, so the
# members are back before it has: at the old primary, which refuses their writes. They ask again
# with growing pauses, until the address leads to the new one.
include: ../lease.inc.yaml
name: proxy-notices-late
description: R10, members find the new primary soon after the address leads to it
tags: [store, failover]
duration: 120s
store: {replicas: 1}
timeline:
  - {at: 30s, for: 30s, store: stale_address}
  - {at: 30s, store: demote}
  - {at: 30s, store: reset}
expect:
  - {during: [45s, 60s], leader: none}
  - {by: 70s, after: 60s, leader: any}
  - {event: reconnect_pause, at_least: 10}
eventually: [leader_returns, members_listed, leadership_stable]
