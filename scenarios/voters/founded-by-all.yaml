# With `bootstrap: all` nobody votes before all three members have been there once, so that each disk
# remembers the others from the first vote on. n3 comes 40 s late; the others say for whom they wait.
version: 2
name: founded-by-all
description: R7, with bootstrap set to all a cluster is founded when all its voters are there
tags: [voter, start, partition]
seeds: 1..20
duration: 120s
cluster: {nodes: 3, config: {bootstrap: all}}
timeline:
  - {at: 0s, for: 40s, partition: [[n3], [store]]}
  - {at: 90s, crash: leader}
expect:
  - {during: [0s, 40s], leader: none}
  - {by: 39s, event: newcomer_waits, at_least: 2}
  - {by: 60s, event: voter_admitted, count: 3}
  - {by: 80s, leader: any}
always: [lease_has_majority]
eventually: [members_listed]
