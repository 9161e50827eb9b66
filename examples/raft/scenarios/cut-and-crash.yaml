# SPDX-License-Identifier: Apache-2.0
# A member whose log was cut loses its power in that very moment, on a slow disk.
version: 2
name: raft-cut-and-crash
description: what stands on disk behind a log that was cut is no part of it
seeds: 1..100
duration: 30s
cluster: {process: raft, nodes: 3, config: {load: 20ms}}
disk: {sync: 1ms..30ms}
timeline:
  - {whenever: raft_cut, of: n1, then: 35ms, for: 300ms, optional: true, crash: n1, disk: torn}
  - {whenever: raft_cut, of: n2, then: 35ms, for: 300ms, optional: true, crash: n2, disk: torn}
  - {whenever: raft_cut, of: n3, then: 35ms, for: 300ms, optional: true, crash: n3, disk: torn}
  - {at: 3s, for: 2s, partition: [[leader], [followers]]}
  - {at: 8s, for: 2s, partition: [[leader], [followers]]}
  - {at: 13s, for: 2s, partition: [[leader], [followers]]}
always: [raft_log_matching, raft_word_kept]
eventually: [raft_progress]
