# SPDX-License-Identifier: Apache-2.0
# Nothing goes wrong: somebody leads, and all apply what comes in. Who does not lead says so.
version: 2
name: raft-calm
description: an entry that a majority has on disk is committed, and everybody applies it
seeds: 1..20
duration: 20s
cluster: {process: raft, nodes: 3, config: {load: 0s}}
timeline:
  - {at: 3s, command: "x=1", to: leader}
  - {at: 4s, command: "x=2", to: followers}
expect:
  - {by: 3s, event: leader_elected}
  - {event: raft_refused, count: 2}
  - {after: 4s, by: 6s, state: {applied: 2}, of: all}
always: [raft_log_matching, raft_state_machine_safety]
eventually: [raft_progress]
