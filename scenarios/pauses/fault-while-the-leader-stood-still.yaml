# The leader stands still for six seconds, short enough to keep its lease. Meanwhile components
# fail everywhere, so that its first look at the world calls for an action. It does not act on
# what it believed before the pause: first a renewal sent afterwards is echoed by a majority. With the
# history held, a majority would be heard before the action in any case.
version: 2
name: fault-while-the-leader-stood-still
description: R13, after a stall no cluster effect starts before a later renewal is echoed
tags: [recovery, pause]
seeds: 1..20
duration: 80s
cluster: {nodes: 3, config: {poll_interval: 5s, hold_history: false}}
health:
  n1: [{at: 33s, failed_components: 2}]
  n2: [{at: 33s, failed_components: 2}]
  n3: [{at: 33s, failed_components: 2}]
targets: {safety: {runs: safe_mode, takes: 1s}}
timeline:
  - {at: 30s, pause: leader, for: 6s}
expect: [{by: 60s, target: safety, at_least: 1}]
always: [effect_epoch]
eventually: [faults_answered]
