# n3's disk is read-only, so its promise waits for the next try. Meanwhile the others settle an electorate that n3 is
# not in: the promise is none any more, and is not written. Found by muster fuzz.
version: 2
name: promise-held-up-by-the-disk
description: R8, who has left the electorate writes no promise, not even one that it made before
seeds: 1..20
duration: 60s
cluster:
  nodes: 3
  next: [n1, n2]
  config: {authority: voters, lease_ttl: 6s, renew_every: 1200ms, renew_deadline: 4s, poll_every: 600ms, heartbeat_every: 1s}
timeline:
  - {at: 10s, crash: n3}
  - {at: 10s, restart: n3, electorate: next}
  - {at: 30s, pause_recovery: false}
  - {at: 40s, disk: read_only, on: n3}
  - {at: 40s, crash: [n1, n2]}
  - {at: 40s, restart: [n1, n2], electorate: next}
always: [electorate_kept]
