version: 2
description: a leader that reaches Redis late hands over to nobody as long as it renews in time
seeds: 1..20
duration: 3m
cluster: {nodes: 3, config: {lease_ttl: 15s}}
network: {latency: 1ms..5ms}
timeline:
  - {at: 40s, name: leader, as: first}
  - {at: 50s, every: 30s, count: 4, link: leader-store, latency: 200ms..400ms, for: 20s}
expect:
  - {during: [50s, 180s], leader: first}
always: [one_valid_lease]
