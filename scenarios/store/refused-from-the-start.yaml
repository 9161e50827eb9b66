# Three new members, and a Redis whose memory is full: they read that nobody leads, and cannot write
# a word. Each of them says so once, and once more when there is room again.
include: ../lease.inc.yaml
name: refused-from-the-start
description: R10, what the store refuses is told once, and again when it is over
tags: [store, errors]
duration: 180s
timeline:
  - {at: 0s, for: 90s, store: answer, error: OOM}
expect:
  - {by: 10s, event: store_error, count: 3}
  - {after: 10s, by: 90s, event: store_error, count: 0}
  - {event: store_error_over, count: 3}
  - {by: 100s, after: 90s, event: store_error_over, count: 3}
  - {during: [0s, 90s], leader: none}
  - {by: 125s, after: 90s, leader: any}
eventually: [leader_returns, members_listed, leadership_stable]
