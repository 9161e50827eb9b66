# A node stands still for 40 s. If it follows, it is listed as suspect, then as gone, and as live
# again after two heartbeats. If it leads, somebody else takes over.
include: ../lease.inc.yaml
name: one-paused
description: R4, a voter that stands still is neither needed nor trusted
tags: [pause]
duration: 120s
timeline:
  - {at: 30s, for: 40s, pause: n3}
expect:
  - {by: 52s, after: 46s, leader: {not: n3}}
  - {by: 50s, event: member_suspect}
  - {by: 66s, event: member_gone}
eventually: [leader_returns, members_listed, leadership_stable]
