version: 2
name: witness-breaks-no-tie
description: a witness abstains, so two hosts that disagree decide nothing
tags: [availability]
seeds: 1..10
duration: 120s
cluster:
  configs: {witness: {witness: true}}
timeline:
  - {at: 0s, crash: n3}
  - {at: 0s, restart: n3, config: witness}
  - {at: 0s, health: {n1: {circuit_breaker: OPEN}}}
expect:
  - {event: consensus}
  - {event: consensus_applied, count: 0}
