# Two more processes with a follower's id start one second apart, while the follower itself runs.
# Both refuse, whatever order they publish in.
include: ../lease.inc.yaml
name: two-twins
description: R9, of several processes with one id at most one lives
tags: [lease, twin]
duration: 90s
timeline:
  - {at: 30s, twin: n2, as: first}
  - {at: 31s, twin: n2, as: second}
expect:
  - {by: 60s, event: duplicate_id, of: first}
  - {by: 60s, event: duplicate_id, of: second}
  - {event: leader_lost, count: 0}
eventually: [leader_returns]
assumptions: {unique_ids: true}  # it holds all the same
