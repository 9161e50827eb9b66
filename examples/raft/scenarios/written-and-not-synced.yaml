# SPDX-License-Identifier: Apache-2.0
# A process is killed between a write and its sync, and is back at once: what it reads then is in
# the page cache, and perhaps nowhere else. It must not speak of it before a sync: power fails next.
version: 2
name: raft-written-and-not-synced
description: what a former life has written is synced before it counts
seeds: 1..50
duration: 30s
cluster: {process: raft, nodes: 3}
disk: {sync: 100ms}
timeline:
  - {at: 23.3s, for: 10ms, crash: n3, disk: cached}
  - {at: 23.4s, for: 1s, crash: n3}
