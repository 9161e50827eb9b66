# Two voters die again and again while the store answers late. n2 stays down; the votes of its many lives arrive one by one
# and count, as the wire cannot tell them from those of a living voter. `decision_agreed` had forgotten what they said.
version: 2
name: votes-of-the-dead-arrive-late
description: a vote counts from when the store has heard it, however late
seeds: 1..5
duration: 130s
cluster: {nodes: 2, config: {coordinator: {wire: astra}}}
timeline:
  - {until: 90s, whenever: campaign, for: 100ms, crash: all}
  - {at: 10s, for: 50s, store: slow, latency: 58s}
  - {at: 90.5s, crash: n2}
  - {at: 91s, for: 100ms, crash: n1}
