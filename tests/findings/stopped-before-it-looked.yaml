# A member of the origin's wire is shut down 8 ms after its start: it has not read yet that the lock bears its name.
# `lock_not_left` asked for more. Found by muster fuzz.
version: 2
name: stopped-before-it-looked
description: who has not read the lock yet cannot give it back
seeds: 1..5
duration: 60s
cluster: {nodes: 1, config: {coordinator: {wire: astra}}}
timeline:
  - {at: 20.102s, for: 390ms, crash: all}
  - {at: 20.5s, for: 1s, stop: n1}
  - {at: 50s, stop: n1}
eventually: [lock_not_left]
