# n2's twin starts while the store answers NOAUTH, also to its SUBSCRIBE: the simulated store gives that no answer, so
# the twin thinks for good that it is subscribed, and hears no question. n2 is cut off until the twin has joined; then
# both work until their records have stood against each other for a vote_ttl.
version: 2
name: deaf-twin
description: who is refused a subscription hears so, and asks again
seeds: 1..5
duration: 64s
cluster: {nodes: 3}
assumptions: {unique_ids: false}
timeline:
  - {at: 20s, for: 1s, store: answer, error: NOAUTH}
  - {at: 20.2s, for: 15s, partition: [[n2], [store]]}
  - {at: 20.5s, twin: n2}
eventually: [twins_part]
