# With a threshold of two thirds each of three votes is needed. One voter is gone; the two that are
# left agree about the open circuit, and decide nothing.
version: 2
name: all-three-votes-needed
description: R8, the votes needed are a share of the configured voters, not of those present
tags: [consensus, crash]
seeds: 1..20
duration: 100s
cluster: {nodes: 3, config: {enabled: false, quorum_threshold: 0.67}}
health:
  n1: [{at: 60s, circuit_breaker: OPEN}]
  n2: [{at: 60s, circuit_breaker: OPEN}]
  n3: [{at: 60s, circuit_breaker: OPEN}]
timeline:
  - {at: 30s, crash: n1}
expect:
  - {after: 60s, by: 100s, event: consensus_applied, count: 0}
always: [decided_with_quorum]
