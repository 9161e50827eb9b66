# n3 gives the origin's lock back, and the store holds the command up for 40 seconds: by then n3 has it again, and
# lost it to its own past. `leader_record_kept` had forgotten that command, and named n2. Found by muster fuzz.
version: 2
name: own-release-held-up
description: who takes a lock that its holder has deleted has taken it from nobody
seeds: 1..10
duration: 80s
cluster:
  nodes: 3
  config: {coordinator: {wire: astra}}
  configs: {bridge: {coordinator: {wire: bridge}}}
timeline:
  - {at: 10s, stop: [n2, n3]}
  - {at: 11s, restart: [n2, n3], config: bridge, bootstrap: true}
  - {at: 30s, stop: n1}
  - {at: 30.51s, for: 10s, store: slow, latency: 40s}
