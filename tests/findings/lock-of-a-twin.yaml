# Two processes work as n2, and the origin's lock bears that name. `bridge_has_lock` looked for another one.
# Found by muster fuzz.
version: 2
name: lock-of-a-twin
description: a twin reads its own name in the lock
seeds: 1..5
duration: 40s
cluster:
  nodes: 2
  config: {authority: store, coordinator: {wire: astra}}
  configs: {bridge: {coordinator: {wire: bridge}}}
assumptions: {unique_ids: false}
timeline:
  - {at: 10s, stop: [n2]}
  - {at: 11s, restart: [n2], config: bridge}
  - {at: 12s, twin: n2}
  - {at: 30s, stop: n1}
