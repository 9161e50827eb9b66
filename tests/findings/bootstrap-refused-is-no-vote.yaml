# n2 is to begin as a voter when the store cannot be read, and refuses when it can: there is an epoch. So n3 is alone,
# until an operator gives n2 a state. `leader_returns` counted n2 as a voter. Found by muster fuzz.
version: 2
name: bootstrap-refused-is-no-vote
description: who was refused its first state has no vote
seeds: 1..5
duration: 79s
cluster:
  nodes: 3
  config: {coordinator: {wire: astra}}
  configs: {bridge: {coordinator: {wire: bridge}}}
timeline:
  - {at: 10s, stop: [n2, n3]}
  - {at: 11s, restart: [n2, n3], config: bridge, bootstrap: true}
  - {at: 11s, for: 10s, store: slow, latency: 10s}
  - {at: 20s, trigger: circuit_restart, on: n2}
  - {at: 30s, crash: n1}
eventually: [leader_returns]
lenient: true
