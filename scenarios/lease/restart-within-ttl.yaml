# The leader crashes and is back after two seconds, while its old record still stands in the store
# with its own name on it. The new incarnation must not take it for its own: it waits like anybody
# else, and the next leader, whoever it is, has a higher epoch.
include: ../lease.inc.yaml
name: restart-within-ttl
description: R9, an incarnation never adopts another's record
tags: [lease, crash, origin]
duration: 90s
timeline:
  - {at: 30s, for: 2s, crash: leader}
expect:
  - {during: [31s, 41s], leader: none}
  - {by: 51500ms, after: 30s, leader: any}
  - {at: 80s, of: leader, state: {epoch: 2}}
eventually: [leader_returns, members_listed, leadership_stable]
