# n3 joins the voters before the others know of the next electorate. The store forgets everything, and
# nobody leads: n3 cannot have a majority of either electorate, so it must not take the record that
# the others need.
version: 2
name: newcomer-stands-back
description: R8, who cannot be elected does not campaign in the way of others
seeds: 1..50
duration: 60s
cluster:
  nodes: 3
  voters: 2
  next: [n1, n2, n3]
  config: {authority: voters, renew_every: 2s, poll_every: 600ms}
timeline:
  - {at: 10s, crash: n3}
  - {at: 12s, restart: n3, electorate: next}
  - {at: 20s, voter_init: n3, floor: 100}
  - {at: 40s, store: flushall}
expect: [{event: voter_initialised, by: 40s}]
eventually: [leader_returns]
