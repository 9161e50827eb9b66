# Two of three new members found the cluster; the third cannot reach Redis for the first 40 s, as after
# a slow rolling start. It has never voted, so the others remember its disk and it gets a vote by itself.
# Then the leader crashes: without that vote nobody could lead.
version: 2
name: late-member-gets-a-vote
description: R7, a member that has never voted joins by itself
tags: [voter, start, partition]
seeds: 1..20
duration: 120s
cluster: {process: muster, nodes: 3}
timeline:
  - {at: 0s, for: 40s, partition: [[n3], [store]]}
  - {at: 75s, crash: leader}
expect:
  - {by: 30s, leader: {not: n3}}
  - {event: bootstrapped, count: 2}
  - {by: 60s, event: voter_admitted, of: n3, count: 1}
  - {event: voter_unfit, count: 0}
  - {by: 110s, after: 76s, leader: any}
always: [lease_has_majority, promise_only_rises]
eventually: [members_listed, leader_returns]
