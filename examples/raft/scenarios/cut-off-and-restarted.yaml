# SPDX-License-Identifier: Apache-2.0
# A leader behind a wall takes entries that nobody else will have, and is restarted there. When the
# wall falls it no longer knows what was committed, and is told the log from its beginning.
version: 2
name: raft-cut-off-and-restarted
description: a follower commits no more than it knows to be its leader's
seeds: 1..20
duration: 20s
cluster: {process: raft, nodes: 3, config: {load: 50ms}}
timeline:
  - {at: 3s, for: 3s, partition: [[leader], [followers]]}
  - {at: 3.2s, for: 100ms, crash: leader}
expect: [{after: 6s, event: raft_cut, at_least: 1}]
always: [raft_state_machine_safety]
eventually: [raft_progress]
