# SPDX-License-Identifier: Apache-2.0
version: 2
name: libraft-disk-fails
description: a member whose disk fails exits and restarts until the disk works again
seeds: 1..10
duration: 25s
cluster: {process: libraft, nodes: 3, config: {restart_after: 500ms}}
timeline:
  - {at: 3s, for: 3s, disk: error, on: leader}
  - {at: 9s, for: 3s, disk: full, on: leader}
eventually: [raft_progress]
