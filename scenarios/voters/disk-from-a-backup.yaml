version: 2
description: a member whose disk was put back from a backup takes part again and nobody else is disturbed
seeds: 1..20
duration: 3m
cluster: {nodes: 3, config: {lease_ttl: 15s}}
assumptions: {durable_voters: false}
timeline:
  - {at: 20s, disk: dump, on: n1}
  - {at: 30s, crash: leader, for: 30s}
  - {at: 90s, crash: n1, for: 10s}
  - {at: 95s, disk: restore, on: n1}
expect: [{by: 170s, after: 100s, leader: any}]
eventually: [members_listed]
