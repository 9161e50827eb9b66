# The leader's machine takes 150 ms for everything, for good. It renews in time, but each of its timers is a stall, after
# which it may begin nothing before a new echo. It gives the leadership to somebody who can use it.
version: 2
name: late-for-good
description: R13, a leader that can begin nothing does not keep the leadership
seeds: 1..20
duration: 200s
cluster: {process: muster, nodes: 3}
targets: {t: {runs: default, heals: n1}}
health: {n1: [{at: 40s, failed_components: 3}], n2: [{at: 40s, failed_components: 3}], n3: [{at: 40s, failed_components: 3}]}
timeline:
  - {at: 30s, slow: leader, by: 150ms, as: old}
expect:
  - {by: 180s, leader: {not: old}}
  - {by: 180s, event: action_started}
