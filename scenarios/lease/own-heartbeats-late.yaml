# The way from n3 to the store is long. n3 dies, and is started again when the way is short. What it
# had sent before arrives after that: the new incarnation sees the old one's sequence advance, several
# times. It asks whether somebody lives by its name, nobody answers, and it joins once that has ended.
# Found by muster fuzz.
version: 2
include: ../lease.inc.yaml
name: own-heartbeats-late
description: R9, heartbeats of one's own past that arrive late are no twin
tags: [lease, twin, restart]
duration: 90s
timeline:
  - {at: 40s, for: 13s, link: n3-store, latency: 12s}
  - {at: 52s, for: 1s, crash: n3}
expect:
  - {event: duplicate_id, count: 0}
  - {by: 78s, after: 53s, event: joined, of: n3}
eventually: [leader_returns, members_listed]
