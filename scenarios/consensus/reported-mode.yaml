# Two of three services report that they work in SAFE, although their health is good. The third member follows.
version: 2
name: reported-mode
description: a member votes for the fallback mode that its health source reports
tags: [consensus, health]
seeds: 1..10
duration: 150s
cluster: {nodes: 3}
timeline:
  - {at: 30s, for: 50s, health: {n1: {fallback: SAFE}, n2: {fallback: SAFE}}}
expect:
  - {during: [50s, 80s], mode: SAFE, of: n3}
  - {during: [100s, 150s], mode: PRIMARY}
