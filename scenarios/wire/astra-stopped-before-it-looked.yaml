# The leader dies and is back at once, behind a link on which an answer takes 300 ms and a new connection twice that.
# It is shut down before it has read that the lock bears its name. It reads that first, then gives the lock back;
# nobody has to wait for its TTL.
include: astra.inc.yaml
name: astra-stopped-before-it-looked
description: a shutdown gives the lock back that an earlier life has taken
duration: 60s
timeline: # n1 leads
  - {at: 0s, crash: [n2, n3]}
  - {at: 5s, restart: [n2, n3]}
  - {at: 20s, crash: n1}
  - {at: 20100ms, link: n1-store, latency: 150ms}
  - {at: 21s, restart: n1}
  - {at: 21200ms, stop: n1}
expect:
  - {at: 19s, leader: n1}
  - {by: 27s, after: 21s, leader: {not: n1}}
eventually: [lock_not_left]
