version: 2
description: no second leader after Redis loses the lock
seeds: 1..100
duration: 60s
cluster: {process: election.lua, nodes: 3, config: {ttl: 3s}}
store: {persistence: none}
timeline:
  - {at: 30s..35s, for: 100ms, store: crash}
always: [one_leader]
expect: [{leaderless: {longest: 10s}}]
