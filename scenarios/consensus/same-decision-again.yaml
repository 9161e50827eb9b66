# n1, the only voter, has decided on SAFE, steps down and is elected once more. What it decides is
# what it had decided before, and it is a decision of the new epoch: n3, which starts only then, applies
# it.
version: 2
name: same-decision-again
description: a leader decides anew in each epoch
tags: [consensus, loss]
seeds: 1..20
duration: 100s
cluster: {process: muster, nodes: 3, voters: 1, config: {enabled: false}}
health: {n1: [{at: 1s, failed_components: 2}]}
timeline:
  - {at: 2s, crash: n3}
  - {at: 30s, step_down: leader}
  - {at: 60s, restart: n3}
expect:
  - {at: 29s, mode: SAFE}
  - {event: leader_elected, of: n1, count: 2}
  - {at: 100s, mode: SAFE, of: n3}
