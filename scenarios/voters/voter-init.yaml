# n3's disk is replaced by an empty one; it comes back unfit. An operator has asked the targets for
# the highest epoch, 1, and lets n3 form a new state above it. It waits until nothing rests on its
# former life any more and until the others have said what they know; then it votes again, so that
# the cluster outlives the loss of another voter.
include: ../lease.inc.yaml
name: voter-init
description: R7, a voter that lost its disk votes again on an operator's word
tags: [voter, disk, loss, operator]
duration: 150s
timeline:
  - {at: 30s, crash: n3, disk: lost}
  - {at: 40s, restart: n3}
  - {at: 45s, voter_init: n3, floor: 5}
  - {at: 95s, crash: n1}
expect:
  - {by: 45s, event: voter_unfit, of: n3}
  - {during: [41s, 55s], of: n3, state: {fit: no}}
  - {by: 78s, after: 55s, event: voter_initialised, of: n3}
  - {event: voter_init_refused, count: 0}
  - {by: 118s, after: 96s, leader: {not: n1}}
  - {at: 149s, of: n3, state: {fit: yes}}
always: [promise_only_rises]
eventually: [leader_returns, members_listed]
assumptions: {durable_voters: true}  # it holds all the same
