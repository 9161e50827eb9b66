# n1's disk does not sync, so it has no vote and echoes nothing, whatever it reads. `voter_waits` took the
# leader record that it had read since its start for an echo. Found by muster fuzz.
version: 2
name: unfit-voter-echoes-nothing
description: what a voter without a vote reads does not make it wait longer
seeds: 1..5
duration: 20s
cluster:
  nodes: 3
  config: {lease_ttl: 4s, renew_every: 800ms, renew_deadline: 3s, poll_every: 400ms, heartbeat_every: 800ms}
timeline:
  - {at: 4.9s, for: 1s, crash: leader}
  - {at: 5s, for: 4s, disk: error}
always: [voter_waits]
