# A single member is restarted after the store has held back each of its heartbeats for a minute. For 40 s,
# heartbeats of the member's former life replace its record. On the channel it hears its own question, and nobody
# answers: so it has no twin, and it goes on leading.
version: 2
name: heartbeats-late-for-long
description: R9, heartbeats of the dead are no twin, however long they go on arriving
tags: [lease, twin, restart]
seeds: 1..50
duration: 180s
cluster: {nodes: 1}
timeline:
  - {at: 21.9s, every: 5s, count: 8, for: 300ms, store: slow, latency: 59s}
  - {at: 60s, for: 1s, crash: n1}
  - {at: 60.5s, store: evict, key: "node:n1"}  # or n1 would know of a later heartbeat
expect:
  - {event: duplicate_id, count: 0}
  - {during: [95s, 180s], leader: n1}
always: [one_valid_lease]
eventually: [leader_returns]
