# Somebody starts a second process with the leader's id, from a copy of its disk. The twin watches
# for two heartbeats, sees that the id is alive, and refuses; the leader never notices.
include: ../lease.inc.yaml
name: twin-refused
description: R9, a newcomer whose id is alive refuses and reports
tags: [lease, twin]
duration: 90s
assumptions: {unique_ids: true}
timeline:
  - {at: 30s, twin: leader, as: twin}
expect:
  - {by: 50s, event: duplicate_id, of: twin}
  - {event: duplicate_id, count: 1}
  - {event: joined, of: twin, count: 0}
  - {event: leader_lost, count: 0}
always: [twin_refuses]
eventually: [leader_returns, twins_part]
