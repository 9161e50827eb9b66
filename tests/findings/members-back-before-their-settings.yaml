# As scenarios/voters/voter-init-before-the-settings-are-back.yaml, in an order of events that few seeds have: n2 sees the
# other members again one poll before their settings.
version: 2
name: members-back-before-their-settings
description: R5, a voter with a new state waits for the longest lease that it may have backed
seeds: 1..100
duration: 40s
cluster:
  nodes: 3
  config: {lease_ttl: 3s, request_timeout: 200ms, heartbeat_every: 600ms}
  configs: {longer: {lease_ttl: 20s, poll_every: 1500ms}}
disk: {sync: 100ms}
assumptions: {durable_voters: true}
timeline:
  - {at: 8s, crash: n1}
  - {at: 8s, restart: n1, config: longer}
  - {at: 14s, switchover: n1}
  - {at: 20s, crash: n2, disk: lost}
  - {at: 20300ms, restart: n2}
  - {at: 20.47s, for: 2.06s, partition: [[store], [n1, n2]]}
  - {at: 20.5s, for: 2s, every: 2.1s, count: 2, store: slow, latency: 2s}
  - {at: 21s, store: flushall}
  - {at: 21s, voter_init: n2, floor: 1000}
