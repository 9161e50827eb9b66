# SPDX-License-Identifier: Apache-2.0
# Five members take turns over links that lose, double and delay.
version: 2
name: token-ring-turns
description: a lost or doubled message neither doubles the token nor stops it for good
seeds: 1..20
duration: 120s
cluster: {process: token_ring, nodes: 5, config: {hold: 200ms, patience: 1s, silence: 15s}}
network: {datagram: {latency: 1ms..20ms, loss: 2%, duplicate: 2%, reorder: 5%}}
expect:
  - {after: 60s, by: 120s, state: {state: working}, of: n5}
always: [one_token]
