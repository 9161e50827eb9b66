seeds: 1..3
timeline:  # the holder dies, and both waiters see its stale lock before either has removed it
  - {after: 3s, when: leader_elected, then: 100ms, stall: followers, call: remove, by: 300ms}
  - {after: 3s, when: leader_elected, then: 200ms, crash: leader}
