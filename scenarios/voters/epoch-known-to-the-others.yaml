# n3 is cut off from the store while the others go on to a higher epoch. Then they are cut off, too,
# and the store's counter is evicted. When n3 is back, alone, nothing but the records of the other
# voters tells it of their epoch. It takes one above that, so that they promise as soon as they are
# back; an epoch they have promised before would be refused.
version: 2
name: epoch-known-to-the-others
description: R2, an acquire takes an epoch above every one that any voter says it knows
tags: [voter, partition, loss]
seeds: 1..20
duration: 120s
cluster: {process: muster, nodes: 3, config: {vote_ttl: 120s}}
timeline:
  - {at: 25s, for: 65s, partition: [[n3], [store]]}
  - {at: 45s, for: 2s, crash: [n1, n2]}
  - {at: 70s, for: 25s, partition: [[n1, n2], [store]]}
  - {at: 71s, store: evict, key: epoch}
expect:
  - {at: 69s, leader: {not: n3}}
  - {by: 100s, after: 90s, leader: n3}
eventually: [leader_returns]
