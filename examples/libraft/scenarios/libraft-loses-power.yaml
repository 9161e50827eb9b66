# SPDX-License-Identifier: Apache-2.0
# With --with sync_votes=false, or sync_log=false, it fails.
version: 2
name: libraft-loses-power
description: votes and entries outlive a power cut of all members
seeds: 1..10
duration: 20s
cluster: {process: libraft, nodes: 3}
timeline:
  - {when: leader_elected, then: 50ms, for: 100ms, crash: all}
  - {at: 6s, for: 100ms, crash: all}
always: [raft_vote_kept, raft_log_kept]
eventually: [raft_progress]
