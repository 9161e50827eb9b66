# SPDX-License-Identifier: Apache-2.0
# Fails with `--with log_reads=false`: a leader's own state can be stale.
version: 2
name: libraft-clients
description: reads, writes and compare-and-set are linearizable across leader changes
seeds: 1..10
duration: 28s
cluster: {process: libraft, nodes: 3}
workload: {model: register, clients: all}
timeline:
  - {at: 3s, for: 3s, partition: [[leader], [followers]]}
  - {at: 9s, for: 3s, pause: leader}
  - {at: 15s, for: 1s, crash: leader, disk: torn}
eventually: [raft_progress, clients_progress]
