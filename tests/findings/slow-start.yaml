# n3 is slow and hears of its own start ten seconds late. It cannot know yet that the store does not
# answer it, as it has asked nothing before.
version: 2
name: slow-start
description: a member freezes when the store has not answered it, counted from when it began to ask
seeds: 1..5
duration: 60s
cluster: {nodes: 3, config: {store_lost: freeze}}
timeline:
  - {at: 9s, for: 20s, stop: n3}
  - {at: 20s, slow: n3, by: 10s}
  - {at: 30s, trigger: circuit_restart, on: n3}
