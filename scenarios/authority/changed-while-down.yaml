# The authority is changed while all are down. Then the voters need a durable state, which they have, though nobody has
# promised anything yet.
version: 2
name: changed-while-down
description: the authority can be changed while all are down
seeds: 1..20
duration: 200s
cluster: {nodes: 3, config: {authority: store}, configs: {v: {authority: voters}}}
network: {latency: 1ms..5ms}
timeline:
  - {at: 40s, stop: all}
  - {at: 70s, restart: all, config: v, bootstrap: true}
  - {at: 90s, voter_init: n1, floor: 1000}
  - {at: 90s, voter_init: n2, floor: 1000}
  - {at: 90s, voter_init: n3, floor: 1000}
expect:
  - {by: 30s, leader: any}
  - {by: 200s, after: 71s, leader: any}
eventually: [leader_returns]
