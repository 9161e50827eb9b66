version: 2
name: witness-completes-the-quorum
description: a witness abstains, so the only host that is up decides
tags: [availability]
seeds: 1..10
duration: 120s
cluster:
  configs: {witness: {witness: true}}
timeline:
  - {at: 0s, crash: n3}
  - {at: 0s, restart: n3, config: witness}
  - {at: 40s, crash: n2}
  - {at: 80s, health: {n1: {circuit_breaker: OPEN}}}
expect:
  - {after: 80s, event: consensus_applied, of: n3}
