# n2 is cut off while the others go on to epoch 2, which n1 leads on the promise of n3. Then n3 loses
# its disk, n1 dies, the store is flushed, and n2 comes back: all that is left knows of epoch 1. An
# operator who believes it names that as the floor. It would let n3 promise epoch 2 once more; but
# one of two others is no majority, and n3 refuses. When n1 is back, a higher floor is taken.
include: ../lease.inc.yaml
name: voter-init-others-silent
description: R7, a new state needs to hear what a majority of the other voters knows
tags: [voter, disk, loss, partition, operator]
duration: 240s
timeline:
  - {at: 22s, for: 50s, partition: [[n2], [store]]}
  - {at: 25s, for: 1s, crash: n3}
  - {at: 25s, for: 3s, crash: n1}
  - {at: 70s, crash: n3, disk: lost}
  - {at: 71s, crash: [n1, n2]}
  - {at: 72s, store: flushall}
  - {at: 73s, restart: n3}
  - {at: 74s, voter_init: n3, floor: 1}
  - {at: 76s, restart: n2}
  - {at: 150s, restart: n1}
  - {at: 160s, voter_init: n3, floor: 100}
expect:
  - {at: 69s, leader: any}
  - {at: 69s, of: n2, state: {known: 1}}
  - {at: 69s, of: n3, state: {promise: 2}}
  - {by: 120s, after: 117s, event: voter_init_refused, of: n3, count: 1}
  - {during: [82s, 150s], leader: none}
  - {by: 190s, after: 160s, event: voter_initialised, of: n3, count: 1}
  - {at: 239s, leader: any}
always: [promise_only_rises]
eventually: [leader_returns, members_listed]
assumptions: {durable_voters: true}  # it holds all the same
