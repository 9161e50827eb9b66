# A twin on both wires has given way while an action of its own still runs. When that action ends it must not publish on
# the legacy wire, under a name that is the other's.
version: 2
name: refused-bridge-speaks-on
description: store_reached
seeds: 2
duration: 150s
cluster: {nodes: 3, configs: {bridge: {coordinator: {wire: bridge}}}}
targets: {things: {runs: default}}
assumptions: {unique_ids: false}
timeline:
  - {at: 10s, stop: [n2]}
  - {at: 20s, restart: [n2], config: bridge}
  - {at: 30s, for: 55s, partition: [[followers], [store]]}
  - {at: 80s, twin: n2}
  - {at: 80s, target: things, takes: 120s}
  - {at: 86s, trigger: cache_purge, on: all}
  - {at: 90s, store: lose_reply}
  - {at: 90s, for: 1s, store: crash}
