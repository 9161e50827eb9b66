version: 2
description: a leader leads on while its followers crash one after the other
seeds: 1..20
duration: 5m
cluster: {nodes: 5}
timeline:
  - {when: leader_elected, name: leader, as: first}
  - {at: 60s, every: 20s, until: 240s, crash: follower, for: 5s}
expect:
  - {during: [60s, 300s], leader: first}
  - {event: crash, count: 10}
always: [one_valid_lease]
