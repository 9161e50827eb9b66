# SPDX-License-Identifier: Apache-2.0
# A cluster of three whose only load is its clients.
version: 2
name: raft-stock-register
duration: 15s
cluster: {process: raft, nodes: 3, config: {election: 100ms, heartbeat: 20ms, load: 0s}}
workload: {model: register, clients: all}
eventually: [raft_progress]
fuzz:
  often: [crash, crash_torn, pause, slow, partition, partition_one_way, link]
  without: [others]
