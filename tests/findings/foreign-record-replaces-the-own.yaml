# A record of another cluster, with the same epoch, overwrites the leader's and vanishes. Found by muster fuzz.
version: 2
name: foreign-record-replaces-the-own
description: R1, a leader skips the wait only if the record that vanished was its own
seeds: 1..5
duration: 45s
cluster: {nodes: 2, config: {authority: store}}
timeline:
  - {at: 20s, for: 2s, store: set, key: '{muster:muster}:leader', value: 'H 1 800002ee4db36cd5 1 x1 0000000000000000adae303b4db36cd5 0 0'}
always: [lost_lease_awaited]
