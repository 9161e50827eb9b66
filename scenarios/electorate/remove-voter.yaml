# One of four voters leaves. It is restarted with the next electorate, too: until that is settled, it
# votes in the old one. Afterwards it is a member without a vote, and two of the other three lead.
include: ../lease.inc.yaml
name: remove-voter
description: R8, who has left the electorate votes no more
tags: [electorate, operator]
duration: 300s
cluster: {nodes: 4, voters: 4, next: [n1, n2, n3]}
timeline:
  - {at: 40s, stop: n4}
  - {at: 42s, restart: n4, electorate: next}
  - {at: 80s, stop: n3}
  - {at: 82s, restart: n3, electorate: next}
  - {at: 110s, stop: n2}
  - {at: 112s, restart: n2, electorate: next}
  - {at: 160s, stop: n1}
  - {at: 162s, restart: n1, electorate: next}
  - {at: 220s, crash: leader}
expect:
  - {event: electorate_held, count: 4}
  - {event: electorate_settled, count: 4}
  - {event: voter_unfit, count: 0}
  - {by: 215s, after: 162s, leader: {not: n4}}
  - {after: 162s, by: 300s, event: leader_elected, of: n4, count: 0}
  - {by: 260s, after: 221s, leader: any}
  - {after: 220s, by: 300s, event: promised, of: n4, count: 0}
always: [promise_only_rises]
eventually: [leader_returns, members_listed]
