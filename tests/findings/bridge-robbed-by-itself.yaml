# A bridge gives the origin's lock back, the store holds the command up, and by then the bridge leads with it again. The late
# command deleted that lock, and n1 took it. Found by muster fuzz.
version: 2
name: bridge-robbed-by-itself
description: a late release leaves the lock that a bridge has taken since
seeds: 1..20
duration: 80s
cluster:
  nodes: 3
  config: {coordinator: {wire: astra}}
  configs: {bridge: {coordinator: {wire: bridge}, poll_every: 700ms}}
timeline:
  - {at: 10s, stop: [n2, n3]}
  - {at: 10s, for: 60s, crash: n1}
  - {at: 11s, restart: [n2, n3], config: bridge, bootstrap: true}
  - {at: 30.62s, for: 31s, store: slow, latency: 39.2s}
