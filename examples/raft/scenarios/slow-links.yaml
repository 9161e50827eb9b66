# SPDX-License-Identifier: Apache-2.0
# Datagrams take longer than members wait: several stand in one term, and votes come when their term
# is over. Nobody need get anywhere.
version: 2
name: raft-slow-links
description: a vote counts once, in its own term, and is not given twice
seeds: 1..200
duration: 20s
cluster: {process: raft, nodes: 5, config: {election: 60ms, heartbeat: 30ms, load: 50ms}}
network: {datagram: {latency: 5ms..120ms, duplicate: 20%}}
timeline:
  - {at: 5s, for: 5s, partition: [[n1, n2], [n3, n4, n5]]}
always: [raft_word_kept]
