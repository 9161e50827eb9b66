# A member of the legacy wire is stopped and loses its connection. Its polls are refused at once until it may connect
# again, and it sent the next one at once, too. Found by muster fuzz.
version: 2
name: leaves-while-it-may-not-connect
description: a member that leaves gives up its last look at the lock when a poll fails
seeds: 1..20
duration: 70s
cluster: {nodes: 1, config: {coordinator: {wire: astra}}}
timeline:
  - {at: 37.8s, for: 22.6s, pause: n1}
  - {at: 40s, for: 1s, store: crash}
  - {at: 50s, step_down: leader}
  - {at: 60s, stop: n1}
  - {at: 60s, store: lose_reply}
