# SPDX-License-Identifier: Apache-2.0
# Every node has a client of the register (register.c), so a deposed leader is asked, too.
version: 2
name: raft-clients
description: reads, writes and compare-and-set are linearizable across leader changes
seeds: 1..10
duration: 25s
cluster: {process: raft, nodes: 3, config: {load: 0s}}
workload: {model: register, clients: all}
timeline:
  - {at: 3s, for: 4s, partition: [[leader], [followers]]}
  - {at: 9s, for: 2s, pause: leader}
  - {at: 13s, for: 1s, crash: leader, disk: torn}
eventually: [raft_progress, clients_progress]
