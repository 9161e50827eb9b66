# A restarted leader releases the record of its previous life, and a campaign replaces that tombstone before any poll shows it.
# `voter_waits` did not know of the release. Found by muster fuzz.
version: 2
name: tombstone-that-no-poll-saw
description: a voter need not wait for an attempt that was released
seeds: 4
lenient: true
duration: 10s
cluster: {nodes: 3, config: {lease_ttl: 6s, request_timeout: 800ms, heartbeat_every: 1s}}
network: {links: {n1-store: {latency: 300ms}}}
timeline:
  - {at: 6.26s, for: 340ms, crash: n3, disk: cached}
