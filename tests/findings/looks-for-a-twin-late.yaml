# The store cannot be read while n2 is started again, so n2 can look for a twin only later, and votes as late.
# `leader_returns` counted from its start. Found by muster fuzz.
version: 2
name: looks-for-a-twin-late
description: a voter that could not look for a twin yet is not up
seeds: 1..5
duration: 100s
cluster: {nodes: 3, config: {confirm_timeout: 20s}}
timeline:
  - {at: 4s, for: 20s, store: answer, error: NOPERM}
  - {at: 9s, for: 1s, crash: n2}
  - {at: 30s, crash: n1}
eventually: [leader_returns]
