# SPDX-License-Identifier: Apache-2.0
# Nothing but a cluster of three under load: `raft fuzz examples/raft/stock` draws all the rest.
# The log is full after half a minute; what then waits for a next command waits for ever.
version: 2
name: raft-stock-three
duration: 60s
cluster: {process: raft, nodes: 3, config: {load: 30ms}}
eventually: [raft_progress]
fuzz:
  surroundings: true
  often: [crash, crash_torn, pause, slow, partition, partition_one_way, link, clock_drift,
          clock_step, disk_full, disk_error, disk_slow]
  without: [others]
