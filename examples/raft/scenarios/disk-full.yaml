# SPDX-License-Identifier: Apache-2.0
# A disk that takes no more halts its member; the others go on without it until it is started anew.
version: 2
name: raft-disk-full
description: what is not on disk is not promised
seeds: 1..20
duration: 30s
cluster: {process: raft, nodes: 3}
timeline:
  - {at: 5s, disk: full, of: leader, as: old}
  - {at: 10s, disk: good, of: old}
  - {at: 11s, crash: old}
  - {at: 12s, restart: old}
expect:
  - {after: 5s, by: 10s, event: raft_stopped_by_disk}
  - {after: 5s, by: 10s, event: leader_elected}
always: [raft_leader_completeness]
eventually: [raft_progress]
