# An operator asks the leader to step down. It leaves a tombstone, so somebody else leads at once;
# the one that was asked is a voter all the time, and does not campaign for a lease_ttl, not even
# when its successor is lost meanwhile.
include: ../lease.inc.yaml
name: step-down
description: R12, who was asked to step down does not campaign for a lease_ttl
tags: [operator, lease]
duration: 90s
timeline:
  - {at: 30s, step_down: leader, as: old}
  - {at: 31s, step_down: followers}
  - {at: 32500ms, stop: leader, as: next}
expect:
  - {by: 30500ms, event: released, of: old}
  - {by: 32500ms, after: 30500ms, leader: {not: old}}
  - {event: handover, count: 1}
  - {event: handover_refused, at_least: 1}
  - {by: 35500ms, after: 32500ms, leader: {not: next}}
  - {during: [35500ms, 90s], leader: {not: old}}
eventually: [leader_returns, leadership_stable]
