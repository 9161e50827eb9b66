# SPDX-License-Identifier: Apache-2.0
# n2 is named successor, leads, and is then asked to step down and to stand back. The store is put
# back to the moment in which n2 was named: that was before, and does not count.
version: 2
name: named-before-it-stepped-down
description: R12, who was asked to stand back is not called by a name from before that
seeds: 1..50
duration: 60s
cluster: {nodes: 3, config: {lease_ttl: 10s, renew_every: 2s, renew_deadline: 7s, poll_every: 1s}}
timeline:
  - {at: 20s, switchover: n2, optional: true}  # or it leads already
  - {after: 20s, when: released, then: 1ms, store: dump}
  - {at: 25s, step_down: leader}
  - {after: 25s, when: campaign, store: restore}
