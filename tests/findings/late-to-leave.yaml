# n3 leaves the electorate and is down until that is settled. Started again it hears so, and takes the new
# electorate to its disk with the promise that it had. Found by muster fuzz.
version: 2
name: late-to-leave
description: R8 as it is judged, who has left may take the electorate to its disk, and votes no more
seeds: 1..5
duration: 80s
cluster: {nodes: 3, next: [n1, n2], config: {authority: voters}}
timeline:
  - {at: 10s, crash: n3}
  - {at: 10s, restart: n3, electorate: next}
  - {at: 10s, stop: n3}
  - {at: 40s, crash: [n1, n2]}
  - {at: 40s, restart: [n1, n2], electorate: next}
  - {at: 70s, restart: all}
