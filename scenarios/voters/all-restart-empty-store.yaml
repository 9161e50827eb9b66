# The power fails for the nodes and the store, which keeps nothing. All there is are the promises on
# the voters' disks: enough for an epoch above all that were.
include: ../lease.inc.yaml
name: all-restart-empty-store
description: R2, epochs rise even if nothing but the voters' disks is left
tags: [voter, store, crash]
duration: 120s
store: {persistence: none}
timeline:
  - {at: 30s, for: 10s, crash: all, disk: torn}
  - {at: 30s, for: 12s, store: crash}
expect:
  - {by: 64s, after: 41s, leader: any}
  - {at: 110s, of: leader, state: {epoch: 2}}
always: [promise_only_rises]
eventually: [leader_returns, members_listed, leadership_stable]
