# n2 has heard what the others know, and writes its new state, when the store is put back to a former life of n3. `init_informed` began to count anew.
# Found by muster fuzz.
version: 2
name: told-before-the-store-went-back
description: what a voter was told it knows, whatever the store shows afterwards
seeds: 1..50
duration: 30s
cluster:
  nodes: 3
  config: {lease_ttl: 7500ms, renew_every: 1500ms, renew_deadline: 5s, poll_every: 750ms, heartbeat_every: 3s, recovery_policies: {}}
network: {latency: 1791us..3583us}
disk: {sync: 3235us..12943us}
assumptions: {durable_voters: false}
timeline:
  - {at: 9s, phase: DEPLOYMENT}
  - {at: 10s, store: dump}
  - {at: 15s, for: 100ms, crash: n2, disk: lost}
  - {at: 15.083s, for: 245ms, stop: n3}
  - {at: 20s, voter_init: n2, floor: 1788}
  - {at: 22.89s, store: restore}
