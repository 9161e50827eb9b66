# The three voters hold the next electorate, in which a fourth is to be that has no state yet. Then two
# of them are restarted with the old config. Their disks hold a later generation, so they neither
# promise nor echo, until they are restarted with the new one again.
include: ../lease.inc.yaml
name: no-way-back
description: R8, who holds an electorate does not go back to the one before
tags: [electorate, operator]
duration: 240s
cluster: {nodes: 4, voters: 3, next: [n1, n2, n3, n4]}
timeline:
  - {at: 20s, crash: all}
  - {at: 21s, restart: [n1, n2, n3, n4], electorate: next}
  - {at: 80s, crash: [n2, n3]}
  - {at: 81s, restart: [n2, n3], electorate: first}
  - {at: 150s, crash: [n2, n3]}
  - {at: 151s, restart: [n2, n3], electorate: next}
expect:
  - {by: 60s, after: 21s, leader: any}
  - {by: 90s, after: 81s, event: voter_unfit, of: n2}
  - {by: 90s, after: 81s, event: voter_unfit, of: n3}
  - {during: [97s, 150s], leader: none}
  - {by: 200s, after: 151s, leader: any}
always: [promise_only_rises]
eventually: [leader_returns]
