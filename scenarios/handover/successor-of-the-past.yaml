# n1 followed n3 by a switchover, and is asked to step down when the store comes back as it was before. n3
# finds its old record there and gives it back, this time to nobody: n1 stays out of the way.
version: 2
name: successor-of-the-past
description: R12, a successor is named once
tags: [operator, store]
seeds: 1..20
duration: 50s
cluster: {process: muster, nodes: 3}
timeline:
  - {at: 20s, store: dump}
  - {at: 20s, switchover: n1}
  - {at: 28s, store: restore}
  - {at: 28s, step_down: leader}
