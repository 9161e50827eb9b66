# SPDX-License-Identifier: Apache-2.0
# Fails with `--with write_back=false`: one read sees an unfinished write, and the next does not.
version: 2
description: a quorum register is linearizable if reads write their value back
seeds: 1..20
duration: 10s
cluster: {process: abd.lua, nodes: [s1, s2, s3, c1, c2, c3], config: {write_back: true}}
network: {datagram: {latency: 1ms..10ms, loss: 10%}}
workload: {model: register, clients: [c1, c2, c3], operations: {read: 3, write: 1}}
fuzz:  # servers have no disk, so they cannot restart
  often: [partition, partition_one_way, link, pause, slow]
  without: [others]
