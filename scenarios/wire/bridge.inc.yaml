# A cluster on the origin's wire, whose members can be restarted as bridges and as native ones.
version: 2
seeds: 1..20
tags: [wire, migration]
cluster:
  process: muster
  nodes: 3
  config: {coordinator: {type: redis, wire: astra}}
  configs:
    bridge: {coordinator: {wire: bridge}}
    native: {coordinator: {wire: native}}
network: {latency: 1ms..5ms}
