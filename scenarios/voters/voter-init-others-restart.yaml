# n3 has lost its disk, and n2, without which no majority of the others is heard, lives two short lives
# in turn. n3 hears each of them say one thing, the second when it votes already: what it says then may
# be all that is left of a command of its former life. So n3 stays without a state.
include: ../lease.inc.yaml
name: voter-init-others-restart
description: R7, what several lives of a voter have said is not added up
tags: [voter, disk, loss, crash, partition, operator]
duration: 150s
assumptions: {durable_voters: true}   # n3 loses its disk, and nothing may come of it
timeline:
  - {at: 30s, for: 5s, crash: n3, disk: lost}
  - {at: 41s, voter_init: n3, floor: 100}
  - {at: 52500ms, for: 100ms, crash: n2}
  - {at: 52500ms, for: 13500ms, partition: [[n3], [store]]}
  - {at: 68500ms, crash: n2}
expect:
  - {by: 90s, event: voter_init_refused, of: n3, count: 1}
  - {event: voter_initialised, count: 0}
always: [promise_only_rises]
