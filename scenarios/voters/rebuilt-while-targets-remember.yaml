# After some changes of leader all machines and Redis are replaced, and the cluster is founded anew at epoch 1. The target is
# the old one. It refuses the first leader and names its epoch; the next one is above that, and its action runs.
version: 2
name: rebuilt-while-targets-remember
description: R14, a leader that a target refuses as too old gets above its epoch
tags: [voters, fence, disk]
seeds: 1..20
duration: 150s
assumptions: {durable_voters: false}
cluster: {process: muster, nodes: 3, config: {seal_targets: true}}
targets: {modes: {runs: safe_mode}}
timeline:
  - {at: 20s, step_down: leader, every: 10s, count: 2}
  - {at: 50s, crash: all, disk: lost}
  - {at: 51s, store: flushall}
  - {at: 70s, restart: all, bootstrap: true}
  - {at: 130s, trigger: safe_mode}
expect:
  - {target: modes, accepted: 1}
always: [rises_above_targets]
