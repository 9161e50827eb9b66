# A node is down; then it and a twin of it are started in the same instant. Neither is the older:
# the lower incarnation stays, and exactly one of the two joins.
include: ../lease.inc.yaml
name: twins-start-together
description: R9, of two that start together the lower incarnation stays
tags: [lease, twin]
duration: 120s
timeline:
  - {at: 30s, crash: n3}
  - {at: 70s, restart: n3}
  - {at: 70s, twin: n3}
expect:
  - {event: duplicate_id, count: 1}
  - {after: 60s, by: 110s, event: joined, count: 1}
always: [twin_refuses]
eventually: [leader_returns]
assumptions: {unique_ids: true}  # it holds all the same
