# Members are started a second time by mistake, where the legacy lock counts: on the legacy wire, or as bridges beside it.
# The seed decides whether n1 or a bridge takes the lock first.
version: 2
name: stock-legacy-twins
description: what muster fuzz starts from holds without faults
duration: 160s
tags: [stock]
lenient: true
assumptions: {unique_ids: false}
cluster:
  process: muster
  nodes: ${NODES:3}
  config: {coordinator: {type: redis, wire: astra}}
  configs:
    bridge: {coordinator: {wire: bridge}}
timeline:
  - {at: 1s, stop: all}
  - {at: 3s, restart: [n2, n3], config: bridge, bootstrap: true}
  - {at: 16s..22s, restart: n1}
fuzz:
  surroundings: true
  from: 84s
  until: 95s
  count: 1..3
  length: 1s..30s
  often: [twin, twin, crash, stop, step_down]
  without: [others]
