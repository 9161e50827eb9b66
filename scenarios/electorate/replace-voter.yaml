# n3 is broken for good; n4 takes its place. While the change is under way the leader crashes, and
# comes back with the old electorate: alone it leads nobody any more. When the change is settled, n3's
# vote is not missed, and n1 may be away.
include: ../lease.inc.yaml
name: replace-voter
description: R8, a leader that crashes while the electorate changes makes no second one
tags: [electorate, operator, crash]
duration: 330s
cluster: {nodes: 4, voters: 3, next: [n1, n2, n4]}
timeline:
  - {at: 25s, crash: n3}
  - {at: 30s, stop: n4}
  - {at: 32s, restart: n4, electorate: next}
  - {at: 33s, voter_init: n4, floor: 100, optional: true}
  - {at: 90s, stop: n2}
  - {at: 92s, restart: n2, electorate: next}
  - {at: 93s, crash: n1}
  - {at: 95s, restart: n1}
  - {at: 140s, stop: n1}
  - {at: 142s, restart: n1, electorate: next}
  - {at: 230s, crash: n1}
expect:
  - {by: 75s, after: 33s, event: voter_initialised, of: n4}
  - {during: [105s, 142s], leader: none}
  - {by: 185s, after: 142s, leader: any}
  - {by: 275s, after: 231s, leader: {not: n1}}
always: [promise_only_rises]
