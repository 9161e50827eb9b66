# SPDX-License-Identifier: Apache-2.0
# In the midst of elections voters lose their power and are back at once.
version: 2
name: raft-votes-of-who-was-away
description: a vote is not forgotten, neither by a restart nor by a step back
seeds: 1..200
duration: 30s
cluster: {process: raft, nodes: 3, config: {election: 100ms, load: 50ms}}
network: {latency: 1ms..40ms}
timeline:
  - {whenever: raft_voted, then: 1ms, for: 20ms, optional: true, crash: n1, disk: torn}
  - {at: 4s, for: 300ms, pause: leader}
  - {at: 8s, for: 300ms, pause: leader}
  - {at: 12s, for: 300ms, pause: leader}
always: [raft_election_safety]
eventually: [raft_progress]
