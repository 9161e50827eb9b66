# n3's promise is on the disk again, its ledger not yet: it has no vote until both are, and echoes nothing it reads.
# `voter_waits` waited for the promise only. Found by muster fuzz.
version: 2
name: vote-that-waits-for-both-files
description: a voter echoes once promise and ledger are sure
seeds: 1..30
duration: 10s
cluster:
  nodes: 3
  config: {lease_ttl: 4s, renew_every: 800ms, renew_deadline: 3s, poll_every: 400ms, heartbeat_every: 800ms}
disk: {sync: 66us}
timeline:
  - {at: 3.6s, for: 5s, disk: error, on: any}
  - {at: 4.045s, for: 700ms, crash: n3, disk: cached}
  - {at: 5s, crash: n1}
