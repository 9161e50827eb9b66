# The same the other way round: n3 stands still, and becomes slow before it goes on. What had come before that must not wait behind what came after.
version: 2
name: overtaken-as-it-becomes-slow
description: a process hears in the order in which things came, slow or standing still
seeds: 1..20
duration: 60s
disk: {sync: 300ms}
cluster: {nodes: 3}
timeline:
  - {at: 25s, health: {n1: {failed_components: 3}}}
  - {at: 25s, disk: read_only}
  - {at: 40.1s, for: 900ms, pause: n3}
  - {at: 40.3s, for: 10s, slow: n3, by: 1500ms}
