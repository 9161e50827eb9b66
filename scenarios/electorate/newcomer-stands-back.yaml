# n3 joins the voters before the others know of the next electorate. All restart, three times.
# n3 cannot have a majority of either electorate, so it must not take the record that the
# others need.
version: 2
name: newcomer-stands-back
description: R8, who cannot be elected does not campaign in the way of others
seeds: 1..50
duration: 100s
cluster:
  nodes: 3
  voters: 2
  next: [n1, n2, n3]
  config: {lease_ttl: 6s, heartbeat_every: 1s}
timeline:
  - {at: 10s, crash: n3}
  - {at: 10s, restart: n3, electorate: next}
  - {at: 20s, voter_init: n3, floor: 100}
  - {at: 30s, every: 20s, count: 3, for: 1s, crash: all}
expect:
  - {event: voter_initialised, by: 30s}
  - {at: 39s, leader: any}
  - {at: 59s, leader: any}
  - {at: 79s, leader: any}
eventually: [leader_returns]
