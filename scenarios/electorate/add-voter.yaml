# A fourth voter joins three. It starts anew with the next electorate and is let in by an operator, as
# every voter without state; then the three are restarted one by one. While two of them hold the next
# electorate and one does not, that one can only keep its lease; with the fourth there is a majority of
# both, and from that election on the four are the electorate: three of them go on without the fourth.
include: ../lease.inc.yaml
name: add-voter
description: R8, a new electorate counts once majorities of the old and of the new one hold it
tags: [electorate, operator]
duration: 300s
cluster: {nodes: 4, voters: 3, next: [n1, n2, n3, n4]}
timeline:
  - {at: 30s, stop: n4}
  - {at: 32s, restart: n4, electorate: next}
  - {at: 33s, voter_init: n4, floor: 100}
  - {at: 80s, stop: n3}
  - {at: 82s, restart: n3, electorate: next}
  - {at: 110s, stop: n2}
  - {at: 112s, restart: n2, electorate: next}
  - {at: 160s, stop: n1}
  - {at: 162s, restart: n1, electorate: next}
  - {at: 220s, crash: n4}
expect:
  - {by: 75s, after: 33s, event: voter_initialised, of: n4}
  - {event: electorate_held, count: 3}
  - {by: 162s, after: 112s, event: electorate_settled, at_least: 3}
  - {event: electorate_settled, count: 4}
  - {event: newcomer_waits, of: n4, at_least: 1}
  - {event: voter_unfit, count: 0}
  - {by: 205s, after: 162s, leader: any}
  - {by: 260s, after: 221s, leader: {not: n4}}
always: [promise_only_rises]
eventually: [leader_returns, members_listed]
