# Each voter starts while the others are down, so each proposes its own identity. Once they meet, they take the lowest.
version: 2
name: proposals-differ
description: R24, an identity binds only when the voters have agreed on it
tags: [identity, start]
seeds: 1..20
duration: 120s
cluster: {nodes: 3, config: {authority: store}}
timeline:
  - {at: 0s, crash: [n2, n3]}
  - {at: 5s, crash: n1}
  - {at: 40s, restart: n2}
  - {at: 45s, crash: n2}
  - {at: 80s, restart: [n3]}
  - {at: 85s, restart: [n1, n2]}
expect:
  - {by: 84s, event: cluster_identity, count: 0}
  - {event: cluster_identity, count: 3}
always: [one_identity]
