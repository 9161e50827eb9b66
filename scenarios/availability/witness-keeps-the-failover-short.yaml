version: 2
name: witness-keeps-the-failover-short
description: R5, a witness waits for the lease that it backs, not for its own lease_ttl
tags: [availability]
seeds: 1..10
duration: 120s
cluster:
  config: {lease_ttl: 4s}
  configs: {witness: {witness: true, lease_ttl: null}}
timeline:
  - {at: 0s, crash: n3}
  - {at: 0s, restart: n3, config: witness}
  - {at: 60s, crash: leader}
expect:
  - {during: [59s, 120s], leaderless: {longest: 7s}}
