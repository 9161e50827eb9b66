# n3 goes back to the origin's wire, as any member may before the last one is a bridge, and n1, the last one there, is
# restarted as a bridge in the same minute. n3's native record is still young: it must not count as that of one that stays.
version: 2
name: bridge-and-back
description: no two leaders on the way from the origin's wire
seeds: 1..20
duration: 160s
cluster:
  process: muster
  nodes: 3
  config: {coordinator: {type: redis, wire: astra}}
  configs: {bridge: {coordinator: {wire: bridge}}}
network: {latency: 1ms..5ms}
timeline:
  - {at: 0s, crash: [n2, n3]}
  - {at: 5s, restart: [n2, n3]}
  - {at: 30s, stop: [n2, n3]}
  - {at: 32s, restart: [n2, n3], config: bridge, bootstrap: true}
  - {at: 80s, stop: n3}
  - {at: 81s, restart: n3, config: first}
  - {at: 82s, stop: n1}
  - {at: 83s, restart: n1, config: bridge, bootstrap: true}
  - {at: 85s, voter_init: n1, floor: 3000000000000000, optional: true}
always: [one_valid_lease]
