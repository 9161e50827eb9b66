# n3 has left the electorate, which is settled, and has lost its disk. An operator lets it vote again
# all the same. Nobody counts its promises, so it need not ask what the others know.
version: 2
name: left-voter-without-state
description: R7 as it is judged, only who votes has to be told of epochs
seeds: 1..5
duration: 80s
cluster: {nodes: 3, next: [n1, n2], config: {authority: voters}}
assumptions: {durable_voters: false}
timeline:
  - {at: 10s, crash: n3}
  - {at: 10s, restart: n3, electorate: next}
  - {at: 10s, disk: lost}
  - {at: 40s, crash: [n1, n2]}
  - {at: 40s, restart: [n1, n2], electorate: next}
  - {at: 70s, voter_init: n3, floor: 1317}
