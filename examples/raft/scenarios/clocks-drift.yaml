# SPDX-License-Identifier: Apache-2.0
# Clocks run apart and jump: no decision of Raft rests on them.
version: 2
name: raft-clocks-drift
description: safety does not rest on time
seeds: 1..50
duration: 30s
cluster: {process: raft, nodes: 3}
assumptions: {drift: false}
timeline:
  - {at: 3s, clock: n1, drift: 200000ppm}
  - {at: 6s, clock: leader, step: +1h}
  - {at: 12s, clock: followers, step: +10s}
always: [raft_state_machine_safety]
eventually: [raft_progress]
