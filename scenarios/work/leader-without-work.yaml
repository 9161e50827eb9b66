# No voter has work, and the items are offered before there is a leader to hear of them.
version: 2
name: leader-without-work
description: "A leader with `work_items: 0` assigns the others' items, and runs none"
tags: [work]
include: [work.inc.yaml]
seeds: 1..5
cluster: {voters: 3, configs: {idle: {work_items: 0}}}
timeline:
  - {at: 30s, crash: [n1, n2, n3]}
  - {at: 32s, work: {id: a, action: cache_purge}, on: n4, every: 100ms, count: 20}
  - {at: 40s, restart: [n1, n2, n3], config: idle}
  - {at: 90s, work: {id: b, action: cache_purge}, on: leader}
expect:
  - {at: 90s, target: cache, accepted: 20}
  - {event: work_assigned, count: 20}
  - {event: work_refused, count: 1}
