# n1 stands still while n2 dies, and reads n2's last record when it goes on. The record is new to n1 and
# says nothing of what n2 thinks now: a vote counts from the reading before it, not from when it was read.
version: 2
name: vote-older-than-the-pause
description: a vote that was left behind is not fresh to who stood still
tags: [consensus, pause, crash]
seeds: 1..20
duration: 120s
cluster: {nodes: 2, config: {authority: store}}
timeline:
  - {at: 48s, pause: n1, for: 25s}
  - {at: 58s, crash: n2}
always: [decided_with_quorum]
