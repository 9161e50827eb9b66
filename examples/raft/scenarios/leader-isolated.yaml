# SPDX-License-Identifier: Apache-2.0
# The leader is cut off and goes on taking commands that it cannot commit. The others elect one of
# theirs; when the wall falls, the old leader gives its entries up.
version: 2
name: raft-leader-isolated
description: entries that no majority has are replaced, and nothing that was applied is
seeds: 1..50
duration: 30s
cluster: {process: raft, nodes: 5}
timeline:
  - {at: 5s, for: 8s, partition: [[leader], [followers]]}
  - {at: 7s, command: "y=1", to: all}
expect:
  - {after: 5s, by: 10s, event: leader_elected}
  - {event: raft_cut, at_least: 1}
always: [raft_leader_completeness, raft_state_machine_safety]
eventually: [raft_progress]
