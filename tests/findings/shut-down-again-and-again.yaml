# n2 is shut down with each write of its disk, 150 times, and says each time that it gives up what it
# had. The tombstone of the leader that it had promised frees it all the same. Found by muster fuzz.
version: 2
name: shut-down-again-and-again
description: R5 as it is judged, an attempt that is over stays so however often another ends
seeds: 1
duration: 40s
cluster:
  process: muster
  nodes: 3
  config: {lease_ttl: 6s, renew_every: 1200ms, renew_deadline: 4s, poll_every: 300ms, heartbeat_every: 1s}
timeline:
  - {at: 10s, for: 4s, store: crash}
  - {after: 10s, until: 30s, whenever: out.disk, for: 100ms, stop: n2, optional: true}
