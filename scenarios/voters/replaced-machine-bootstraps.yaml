# n1 leads with n3 alone, and pauses the recovery. The power fails; n3's machine is replaced, n1 does not come back, the
# store keeps nothing. n3 starts first, with bootstrap: true as ever, and sees nobody who knows an epoch: it looks like
# the first member of a new cluster, and must wait for a majority to be seen.
version: 2
name: replaced-machine-bootstraps
description: R7, a voter that lost its disk has no vote until voter-init
seeds: 1..20
duration: 150s
cluster: {nodes: 3}
network: {latency: 1ms..5ms}
assumptions: {durable_voters: false}
timeline:
  - {at: 1s, for: 2s, crash: [n2, n3]}
  - {at: 30s, crash: n2}
  - {at: 35s, step_down: n1}
  - {at: 70s, pause_recovery: true}
  - {at: 80s, crash: n1}
  - {at: 80s, crash: n3, disk: lost}
  - {at: 81s, store: flushall}
  - {at: 90s, restart: n3, bootstrap: true}
  - {at: 95s, restart: n2, bootstrap: true}
expect:
  - {by: 80s, event: pause_durable, count: 1}
  - {after: 89s, by: 150s, event: leader_elected, count: 0}
