# The leader dies, and before its record ends the store's clock falls back by a minute: to the
# store the record lives for a minute more. A record whose counter stands still for a lease is
# dead, whatever the store says of its TTL.
include: ../lease.inc.yaml
name: store-clock-back-dead-leader
description: R5, a dead leader's record does not outlive the voters' wait
tags: [clock, store, crash]
duration: 150s
timeline:
  - {at: 30s, crash: leader}
  - {at: 35s, clock: store, step: -1m}
expect:
  - {by: 56500ms, after: 31s, leader: any}
eventually: [leader_returns]
