# SPDX-License-Identifier: Apache-2.0
# n2 stands still as it is about to campaign. n1 leads and decides, until it stands still, too, and
# the store loses its counter: so n2 wakes up and is given the same epoch once more. The decision
# that it finds there is of that epoch, but not of its own attempt.
version: 2
name: epoch-given-out-again
description: R14, a decision counts only beside the record of the very leader that made it
seeds: 1..50
duration: 40s
cluster:
  nodes: 3
  config: {lease_ttl: 9s, renew_every: 2s, renew_deadline: 6s, poll_every: 900ms, heartbeat_every: 2s}
timeline:
  - {at: 9.02s, for: 13s, pause: n2}  # as it is about to campaign
  - {at: 10s, pause: n3}
  - {at: 13.5s, pause: n1}
  - {at: 20s, store: evict, key: epoch}
