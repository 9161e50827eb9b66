# A leader steps down, and its release is lost in a crash of the store. It finds its record and releases it as a
# zombie's; whenever it does, its connection breaks. It keeps the pace of its readings, and does not
# add to the store's trouble.
version: 2
name: release-at-its-pace
description: R11, a release that failed is tried again at the pace of readings
seeds: 1..10
duration: 20s
cluster:
  nodes: 3
  config: {lease_ttl: 6s, renew_every: 1200ms, renew_deadline: 4s, request_timeout: 400ms, poll_every: 300ms, heartbeat_every: 1200ms, recovery_policies: {}}
network: {latency: 300us..800us}
timeline:
  - {at: 10s, step_down: leader}
  - {after: 10s, when: leader_lost, then: 100ms, for: 1ms, store: crash}
  - {after: 10s, whenever: zombie_released, store: reset}
expect:
  - {at: 12s, event: zombie_released, at_least: 2, at_most: 5}
