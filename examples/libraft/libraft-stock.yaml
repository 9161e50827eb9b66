# SPDX-License-Identifier: Apache-2.0
# What `libraft fuzz` starts from. Short elections and slow disks let leaders change while entries are on their way.
version: 2
name: libraft-stock
duration: 30s
cluster: {process: libraft, nodes: 3}
network: {latency: 1ms..20ms}
disk: {sync: 1ms..30ms}
eventually: [raft_progress]
fuzz:
  often: [crash, crash_torn, pause, slow, partition, partition_one_way, link, disk_error, disk_slow]
  without: [others]
  count: 6..24
  length: 10ms..3s
  until: 18s
  config: {election: 150ms..600ms, load: 100ms..2s, pre_vote: [false, true]}
