# The leader dies. Each time somebody holds the record afterwards, all three nodes crash while their
# next promise is on its way to the disk, and the store loses everything: all that is left of the
# past is the other slot of each voter. The torn write must not have touched it.
version: 2
name: every-promise-torn
description: R7, a write never touches the slot that holds the newest state
tags: [voter, disk, crash]
seeds: 1..20
duration: 150s
cluster: {process: muster, nodes: 3}
disk: {sync: 60ms..80ms}
timeline:
  - {at: 30s, crash: leader}
  - {after: 31s, when: acquired, then: 50ms, crash: [n1, n2, n3], optional: true, disk: torn, for: 3s}
  - {after: 31s, when: acquired, then: 51ms, store: flushall}
expect:
  - {event: voter_unfit, count: 0}
always: [promise_only_rises]
