# SPDX-License-Identifier: Apache-2.0
# Shorter than the silence: the ring closes around who is cut off or stands still, and opens again.
version: 2
name: token-ring-partition
description: a short partition doubles nothing, and what it has held back is recognised as old
seeds: 1..20
duration: 60s
cluster: {process: token_ring, nodes: 5}
timeline:
  - {at: 20s, for: 6s, partition: [[n3], [n1, n2, n4, n5]]}
  - {at: 35s, for: 6s, pause: n2}
expect:
  - {after: 30s, by: 34s, state: {state: working}, of: n3}
  - {after: 45s, by: 60s, state: {state: working}, of: n2}
always: [one_token]
