# Three voters, and n3 leaves; n2 is restarted first. Of two voters the store would be the authority by default: n2 would
# lead as soon as the store has lost the record, while n1 still leads by its majority.
version: 2
name: three-to-two-mixes
description: R8, no second leader while a voter leaves
seeds: 1..20
duration: 150s
cluster: {nodes: 3, voters: 3, next: [n1, n2]}
network: {latency: 1ms..5ms}
timeline:
  - {at: 3s, for: 1s, crash: [n2, n3]}
  - {at: 60s, stop: n2}
  - {at: 62s, restart: n2, electorate: next}
  - {at: 100s, pause: n1, for: 20s}
  - {at: 101s, store: evict, key: leader}
expect:
  - {at: 99s, leader: n1}
always: [one_valid_lease]
