# SPDX-License-Identifier: Apache-2.0
# A leader that stood still wakes up, takes a command, and learns at once that somebody else leads:
# the entry is replaced while it is being saved. Then everybody loses their power.
version: 2
name: raft-woken-and-crashed
description: what takes the place of an entry that is being saved is saved, too
seeds: 1..50
duration: 20s
cluster: {process: raft, nodes: 3, config: {load: 20ms}}
disk: {sync: 5ms..30ms}
timeline:
  - {at: 3s, for: 1s, pause: leader}
  - {at: 5s, for: 100ms, crash: all}
  - {at: 7s, for: 1s, pause: leader}
  - {at: 9s, for: 100ms, crash: all}
always: [raft_word_kept, raft_log_matching]
eventually: [raft_progress]
