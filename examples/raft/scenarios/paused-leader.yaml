# SPDX-License-Identifier: Apache-2.0
# The leader stands still, longer than the others wait, and goes on where it stood.
version: 2
name: raft-paused-leader
description: a leader of an old term is not listened to, and learns of the new one
seeds: 1..50
duration: 30s
cluster: {process: raft, nodes: 3}
timeline:
  - {at: 5s, for: 3s, pause: leader}
  - {at: 12s, for: 3s, pause: leader}
  - {at: 19s, for: 100ms, pause: followers}
always: [raft_election_safety]
eventually: [raft_progress]
