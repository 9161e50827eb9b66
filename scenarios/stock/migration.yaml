# Half way from the origin's wire to the native one: two bridges beside a member of the origin's. While a bridge
# leads, somebody unknown takes the origin's lock, for longer than a lock lives.
version: 2
name: stock-migration
description: what muster fuzz starts from holds without faults
duration: 240s
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: ${NODES:3}
  config: {coordinator: {type: redis, wire: astra}}
  configs:
    bridge: {coordinator: {wire: bridge}, poll_every: 700ms}
timeline:
  - {at: 10s, stop: [n2, n3]}
  - {at: 11s, restart: [n2, n3], config: bridge, bootstrap: true}
  - {at: 30s, stop: n1}
  - {at: 70s, restart: n1}
  - {at: 90s, for: 35s, store: set, key: "astra:resilience:leader", value: nobody}
targets:
  things: {runs: default, takes: 100ms}
fuzz: {surroundings: true, length: 1ms..60s}
eventually: [leader_returns, intents_end]
