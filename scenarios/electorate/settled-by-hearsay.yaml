# n4 takes the place of n3; n2 and n4 hold the next electorate, n1 leads with n3 by the old one. n4 is restarted with
# `previous` left out too soon: it has no vote, but says that the electorate is settled (its record is set by hand here).
# Who believes that leads without the old half, beside n1.
version: 2
name: settled-by-hearsay
description: R8, a config that leaves the old electorate out too soon makes no second leader
seeds: 1..20
duration: 200s
cluster: {nodes: 4, voters: 3, next: [n1, n2, n4]}
network: {latency: 1ms..5ms}
timeline:
  - {at: 3s, for: 1s, crash: [n2, n3]}
  - {at: 25s, stop: n4}
  - {at: 27s, restart: n4, electorate: next}
  - {at: 28s, voter_init: n4, floor: 100}
  - {at: 30s, stop: n2}
  - {at: 31s, restart: n2, electorate: next}
  - {at: 79s, stop: n4}
  - {at: 85s, store: set, key: "{muster:muster}:node:n4", value: "V U 0123456789abcdef0123456789abcdef fbbdfcff3d4ad56c 1 0 0 0 1 1 1 1000000 0 2 2"}
  - {at: 100s, restart: n4, electorate: next}
  - {at: 113s, for: 18s, partition: [[n2, n4], [store]]}
  - {at: 130800ms, pause: n1, for: 30s}
  - {at: 130900ms, store: evict, key: leader}
expect:
  - {at: 129s, leader: n1}
always: [one_valid_lease]
