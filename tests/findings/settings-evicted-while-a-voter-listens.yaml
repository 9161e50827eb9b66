# Redis keeps evicting the settings while a voter without a state listens to the others. It
# waits for the default lease_ttl, not for the longer lease that it has backed.
# Found by muster fuzz.
version: 2
name: settings-evicted-while-a-voter-listens
description: R7, a new state waits for the longest lease that the others have promised
seeds: 1..10
duration: 60s
cluster:
  nodes: 3
  config: {lease_ttl: 3s, heartbeat_every: 600ms}
  configs: {longer: {lease_ttl: 30s, poll_every: 1500ms}}
assumptions: {durable_voters: true}
timeline:
  - {at: 8s, crash: n1}
  - {at: 8s, restart: n1, config: longer}
  - {at: 14s, every: 1500ms, count: 3, switchover: n1, optional: true}
  - {at: 20s, crash: n2, disk: lost}
  - {at: 20s, for: 4s, partition: [[n2], [store]]}
  - {at: 20s, store: flushall}
  - {at: 20s, restart: n2}
  - {at: 21s, voter_init: n2, floor: 1000}
  - {at: 22s, every: 100ms, count: 32, store: evict, key: settings}
expect:
  - {by: 30s, event: voter_initialised, of: n2}
  - {after: 21s, by: 50s, event: promised, of: n2, count: 0}
