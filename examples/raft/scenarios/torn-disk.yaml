# SPDX-License-Identifier: Apache-2.0
# Whoever leads loses its power in the midst of a write, again and again.
version: 2
name: raft-torn-disk
description: who says that it has voted or holds an entry has it on disk
seeds: 1..100
duration: 40s
cluster: {process: raft, nodes: 3, config: {load: 20ms}}
disk: {sync: 1ms..30ms}
timeline:
  - {whenever: leader_elected, of: n1, then: 700ms, for: 400ms, optional: true, crash: n1, disk: torn}
  - {whenever: leader_elected, of: n2, then: 700ms, for: 400ms, optional: true, crash: n2, disk: torn}
  - {at: 9s, for: 1s, crash: n3, disk: torn}
always: [raft_leader_completeness, raft_state_machine_safety]
eventually: [raft_progress]
