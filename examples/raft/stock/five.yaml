# SPDX-License-Identifier: Apache-2.0
# A cluster of five under load, in short runs with many short faults. Its members are impatient, so a slow link carries
# votes into later terms. `raft fuzz examples/raft/stock` draws all the rest.
version: 2
name: raft-stock-five
duration: 15s
cluster: {process: raft, nodes: 5, config: {election: 100ms, heartbeat: 20ms, load: 20ms}}
eventually: [raft_progress]
fuzz:
  surroundings: true
  often: [partition, partition, link, link, slow, slow, crash, crash_torn, pause, partition_one_way,
          clock_drift, clock_step, disk_full, disk_error, disk_slow]
  without: [others]
  count: 8..32
  length: 100ms..3s
