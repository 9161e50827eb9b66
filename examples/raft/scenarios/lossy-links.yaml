# SPDX-License-Identifier: Apache-2.0
# Datagrams are lost, doubled, and overtake one another all the time.
version: 2
name: raft-lossy-links
description: an append that is old, doubled or overtaken cuts nothing off, and a vote counts once
seeds: 1..50
duration: 20s
cluster: {process: raft, nodes: 5, config: {load: 20ms}}
network:
  latency: 1ms..40ms
  datagram: {loss: 10%, duplicate: 20%, reorder: 20%}
always: [raft_log_matching, raft_state_machine_safety]
eventually: [raft_progress]
