# With `stop_time: 0s`, each late timer of the leader is a stall and causes a renewal, which the follower echoes.
# `store_spared` took those echoes for retries. Found by muster fuzz.
version: 2
name: each-late-timer-is-a-stall
description: a follower echoes each renewal of a leader that stalls
seeds: 2
lenient: true
duration: 30s
cluster:
  nodes: 2
  config: {authority: voters, stop_time: 0s, hold_history: false, poll_interval: 1s}
disk: {file_kib: 1024}
timeline:
  - {at: 20s, slow: leader, by: 10ms}  # hits n2
