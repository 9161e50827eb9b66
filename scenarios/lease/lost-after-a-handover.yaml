# The leader hands over: its tombstone frees the voters, and they promise to the next one at once. That
# promise binds them anew. When the new leader stands still and its record is lost, they wait out a full
# lease, as if there had never been a tombstone.
version: 2
name: lost-after-a-handover
description: R5, what frees a voter from one promise does not free it from the next
tags: [lease, pause, shutdown]
seeds: 1..20
duration: 100s
cluster: {process: muster, nodes: 3}
timeline:
  - {at: 30s, stop: leader, as: first}
  - {at: 31s, restart: first}
  - {at: 50s, pause: leader, as: second, for: 25s}
  - {at: 51s, store: evict, key: leader}
expect:
  - {by: 34s, after: 31s, leader: {not: first}}
  - {by: 71s, after: 62s, leader: {not: second}}
always: [one_valid_lease]
eventually: [leader_returns]
