# Three nodes see three things before anybody leads: n1 is well, n2 has a circuit open, n3 has
# failed components. The first decision finds no majority for any mode, so there is none to apply,
# not even the one with most votes: each node goes on with what it sees itself.
version: 2
name: opinions-from-the-start
description: without a majority for an answer nothing is applied
tags: [consensus, health]
seeds: 1..20
duration: 80s
cluster: {nodes: 3, config: {enabled: false}}
health:
  n2: [{at: 1s, circuit_breaker: OPEN}]
  n3: [{at: 1s, failed_components: 2}]
expect:
  - {by: 40s, event: consensus, at_least: 1}
  - {event: consensus_applied, count: 0}
  - {at: 75s, mode: PRIMARY, of: n1}
  - {at: 75s, mode: HEURISTIC, of: n2}
  - {at: 75s, mode: SAFE, of: n3}
