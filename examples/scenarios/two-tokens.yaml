# SPDX-License-Identifier: Apache-2.0
# The known limit: each side of a long partition has a token, because nobody asks a majority.
version: 2
name: token-ring-two-tokens
description: nothing; it documents what the toy does not promise
seeds: 1..20
duration: 120s
cluster: {process: token_ring, nodes: 5}
timeline:
  - {at: 20s, for: 60s, partition: [[n1, n2], [n3, n4, n5]]}
always: [one_token]
expect_failure: one_token
