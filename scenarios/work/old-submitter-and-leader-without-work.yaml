version: 1
name: old-submitter-and-leader-without-work
description: "A leader with `work_items: 0` learns of an older member's items from the channel"
tags: [work]
include: [work.inc.yaml]
seeds: 1..5
cluster: {nodes: 4, voters: 3, configs: {idle: {work_items: 0}, old: {release: 0.1.0}}}
timeline:
  - {at: 30s, crash: all}
  - {at: 31s, restart: n4, config: old}
  - {at: 50s, restart: [n1, n2, n3], config: idle}
  - {at: 100s, work: {id: a, action: cache_purge}, on: n4, every: 100ms, count: 5}
expect: [{at: 110s, target: cache, accepted: 5}]
