# SPDX-License-Identifier: Apache-2.0
# The leader dies and comes back as a follower with its log; what it had committed is still there.
version: 2
name: raft-leader-restarts
description: a new leader has every committed entry, and an old one follows it
seeds: 1..50
duration: 30s
cluster: {process: raft, nodes: 3}
timeline:
  - {at: 5s, crash: leader, as: old}
  - {at: 12s, restart: old}
expect:
  - {after: 5s, by: 10s, event: leader_elected}
always: [raft_leader_completeness]
eventually: [raft_progress]
