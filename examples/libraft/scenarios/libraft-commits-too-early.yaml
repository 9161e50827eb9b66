# SPDX-License-Identifier: Apache-2.0
# A bug of libraft 0.15 that `fuzz` found. A follower answers a heartbeat with the length of its
# whole log, also if the end of it is left over from another term. The leader takes that for its own
# entries, and commits one that no other member has.
version: 2
name: libraft-commits-too-early
description: raft_commit_is_final sees a commit without a majority
seeds: 1..20
duration: 8s
cluster: {process: libraft, nodes: 3, config: {load: 100ms}}
network: {latency: 40ms}
timeline:
  - {at: 3s, partition: [[leader], [followers]]}  # the old leader logs entries that stay its own
  - {after: 3s, when: leader_elected, pause: followers}
  - {after: 3s, when: leader_elected, resume: minority}  # only the old leader answers the new one
  - {after: 3s, when: leader_elected, heal: true}
expect_failure: raft_commit_is_final
