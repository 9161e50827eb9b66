# n3 is slow, and then stands still: what its disk answered to an append came behind what it answered to the sync after it, so a read-only disk seemed
# to have taken a record. The simulated world let the one overtake the other. Found by muster fuzz, once in a million.
version: 2
name: answers-in-their-order
description: a process hears in the order in which things came, slow or standing still
seeds: 1..20
duration: 30s
cluster:
  nodes: 3
  config: {lease_ttl: 9s, renew_every: 2s, renew_deadline: 6s, poll_every: 900ms, heartbeat_every: 4s, poll_interval: 1800ms}
timeline:
  - {at: 9s, health: {n1: {failed_components: 3}}}
  - {at: 9s, pause: n2}
  - {at: 10.837s, for: 11.075s, pause: leader}
  - {at: 20s, for: 4s, slow: leader, by: 2330ms, optional: true}
  - {at: 20s, disk: read_only}
  - {at: 24.243s, for: 1s, pause: n3}
