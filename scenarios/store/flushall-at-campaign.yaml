# The leader dies, and the moment a candidate has the record, the store is flushed. Two candidates
# may then both have been told that they hold the record; at most one can have a majority's
# promise.
include: ../lease.inc.yaml
name: flushall-at-campaign
description: R3, the store may tell two candidates the same, a majority does not
tags: [store, loss, campaign]
duration: 150s
timeline:
  - {at: 30s, crash: leader}
  - {after: 31s, when: acquired, store: flushall}
expect:
  - {by: 80s, after: 31s, leader: any}
always: [promise_only_rises]
eventually: [leader_returns, leadership_stable]
