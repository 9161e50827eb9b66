# The wall clock of n2 is set back by an hour. To the others its votes look like those that the store writes late, so they
# ignore them, and n2 becomes suspect. After 30 s no late vote can be left, and n2 counts again.
version: 2
name: astra-wall-clock-set-back
description: R8, votes with an earlier timestamp are ignored for 30 s, and no longer
seeds: 1..20
duration: 120s
tags: [wire, clock]
cluster: {process: muster, nodes: 3, config: {coordinator: {type: redis, wire: astra}}}
timeline:
  - {at: 40s, clock: n2, which: wall, step: -1h}
always: [past_votes_ignored]
eventually: [members_listed]
