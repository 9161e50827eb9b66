# SPDX-License-Identifier: Apache-2.0
# A wall cuts two members off, now these, now those, while datagrams are doubled and overtake one
# another. A leader behind it takes entries that another one's replace later.
version: 2
name: raft-walls-that-move
description: a minority commits nothing, and what it has taken is replaced by what the majority has
seeds: 1..100
duration: 40s
cluster: {process: raft, nodes: 5, config: {load: 50ms}}
network: {datagram: {latency: 1ms..30ms, loss: 2%, duplicate: 20%, reorder: 10%}}
timeline:
  - {at: 3s, for: 3s, partition: [[n1, n2], [n3, n4, n5]]}
  - {at: 7s, for: 3s, partition: [[n2, n3], [n4, n5, n1]]}
  - {at: 11s, for: 3s, partition: [[n3, n4], [n5, n1, n2]]}
  - {at: 15s, for: 3s, partition: [[n4, n5], [n1, n2, n3]]}
  - {at: 19s, for: 3s, partition: [[n5, n1], [n2, n3, n4]]}
  - {at: 23s, for: 3s, partition: [[n1, n3], [n2, n4, n5]]}
always: [raft_leader_completeness, raft_state_machine_safety]
eventually: [raft_progress]
