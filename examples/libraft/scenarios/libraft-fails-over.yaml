# SPDX-License-Identifier: Apache-2.0
version: 2
name: libraft-fails-over
description: a leader that crashes or is cut off is replaced, and all catch up
seeds: 1..10
duration: 25s
cluster: {process: libraft, nodes: 3}
timeline:
  - {at: 3s, for: 2s, crash: leader, disk: torn}
  - {at: 8s, for: 3s, partition: [[leader], [followers]]}
eventually: [raft_progress]
