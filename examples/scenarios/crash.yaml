# SPDX-License-Identifier: Apache-2.0
# n3 crashes while it works, and the token is gone with it. The others hear nothing more, and n1,
# first in the ring, makes one of the next generation.
version: 2
name: token-ring-crash
description: a token that is lost with its member is replaced
seeds: 1..20
duration: 60s
cluster: {process: token_ring, nodes: 5, config: {hold: 5s, patience: 1s, silence: 15s}}
timeline:
  - {at: 12s, crash: n3}
  - {at: 16s, restart: n3}
expect:
  - {at: 24s, state: {generation: 1}, of: n1}
  - {at: 59s, state: {generation: 2}, of: all}
always: [one_token]
