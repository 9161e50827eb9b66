# Members poll far less often than they write heartbeats, so no record is ever as recent as three heartbeats.
version: 2
name: rare-polls-switchover
description: a switchover finds its successor alive, even where polls are rare
seeds: 1..10
duration: 160s
cluster: {nodes: 3, config: {lease_ttl: 1m, poll_every: 5s, heartbeat_every: 1s}}
timeline:
  - {at: 120s, switchover: follower, as: old}
expect:
  - {at: 140s, leader: {not: old}}
