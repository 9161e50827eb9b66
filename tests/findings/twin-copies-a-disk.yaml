# A twin begins with a copy of a disk that has taken one of two writes only. What it has kept is not
# what it wrote. Found by muster fuzz.
version: 2
name: twin-copies-a-disk
description: orders_stand_twice, which needs disks that one process writes to
seeds: 1..5
duration: 30s
cluster: {nodes: 3, config: {orchestrator: enhanced}}
assumptions: {unique_ids: false}
timeline:
  - {at: 20s, disk: error}
  - {at: 20s, phase: DEPLOYMENT}
  - {at: 21s, twin: n1}
