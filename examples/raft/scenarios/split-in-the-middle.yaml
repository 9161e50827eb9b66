# SPDX-License-Identifier: Apache-2.0
# Two and two and one: nobody has a majority, so nobody leads anew, and nothing is committed.
version: 2
name: raft-split-in-the-middle
description: a majority is more than half of all members, not of those in reach
seeds: 1..50
duration: 40s
cluster: {process: raft, nodes: 5}
timeline:
  - {at: 5s, for: 10s, partition: [[n1, n2], [n3, n4], [n5]]}
  - {at: 25s, for: 5s, partition: [[n1, n2], [n3, n4, n5]]}
always: [raft_election_safety]
eventually: [raft_progress]
