# SPDX-License-Identifier: Apache-2.0
# Leaders come and go before they can commit, so that entries of old terms are on majorities (figure
# 8 of the paper).
version: 2
name: raft-figure-eight
description: an entry of an older term is committed only by one of the own
seeds: 1..100
duration: 40s
cluster: {process: raft, nodes: 5, config: {election: 200ms, load: 60ms}}
network: {latency: 5ms..60ms}
timeline:
  - {whenever: leader_elected, then: 40ms, for: 150ms, optional: true, crash: leader}
always: [raft_leader_completeness, raft_state_machine_safety]
