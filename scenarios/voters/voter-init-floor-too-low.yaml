# The cluster is at epoch 3 when n3 loses its disk. The operator names a floor of 1, from memory: the
# others know better, and it is refused. A second try with the right floor is taken.
include: ../lease.inc.yaml
name: voter-init-floor-too-low
description: R7, a floor below what the voters know is refused
tags: [voter, disk, loss, operator]
duration: 180s
timeline:
  - {at: 30s, stop: leader, as: first}
  - {at: 32s, restart: first}
  - {at: 60s, stop: leader, as: second}
  - {at: 62s, restart: second}
  - {at: 90s, crash: n3, disk: lost}
  - {at: 90500ms, store: flushall}
  - {at: 92s, restart: n3}
  - {at: 93s, voter_init: n3, floor: 1}
  - {at: 130s, voter_init: n3, floor: 8}
expect:
  - {by: 128s, after: 92s, event: voter_init_refused, of: n3, count: 1}
  - {during: [93s, 130s], of: n3, state: {fit: no}}
  - {by: 160s, after: 130s, event: voter_initialised, of: n3, count: 1}
always: [promise_only_rises]
eventually: [leader_returns, members_listed]
assumptions: {durable_voters: true}  # it holds all the same
