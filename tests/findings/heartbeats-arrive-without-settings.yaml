# As in settings-evicted-while-a-voter-listens.yaml. Redis has lost the settings, the leader hears
# nothing, and the third voter stands still while its delayed heartbeats arrive. Found by muster fuzz.
version: 2
name: heartbeats-arrive-without-settings
description: R7, a new state waits for the longest lease that the others have promised
seeds: 1..10
duration: 40s
cluster:
  nodes: 3
  config: {lease_ttl: 3s, request_timeout: 200ms, heartbeat_every: 600ms}
  configs: {longer: {lease_ttl: 20s, renew_deadline: 17s, poll_every: 1500ms}}
assumptions: {durable_voters: true}
timeline:
  - {at: 8s, crash: n1}
  - {at: 8s, restart: n1, config: longer}
  - {at: 14s, switchover: n1, optional: true}
  - {at: 20s, crash: n2, disk: lost}
  - {at: 20s, link: n1-store, latency: 200ms, for: 20s}
  - {at: 20s, for: 4s, partition: [[n3], [store]]}
  - {at: 20s, store: flushall}
  - {at: 20s, restart: n2}
  - {at: 21s, voter_init: n2, floor: 1000}
  - {at: 22.28s, for: 3.42s, pause: n3}
