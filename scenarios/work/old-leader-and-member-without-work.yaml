version: 1
name: old-leader-and-member-without-work
description: "An upgraded leader takes back what an older one gave to a member with `work_items: 0`"
tags: [work]
include: [work.inc.yaml]
seeds: 1..5
cluster:
  nodes: 4
  voters: 3
  config: {release: 0.1.0}
  configs: {new: {release: this}, idle: {release: this, work_items: 0}}
timeline:
  - {at: 10s, crash: n4}
  - {at: 11s, restart: n4, config: idle}
  - {at: 50s, work: {id: a, action: cache_purge, idempotent: true}, on: n1, every: 100ms, count: 20}
  - {at: 60s, crash: [n1, n2, n3]}
  - {at: 61s, restart: [n1, n2, n3], config: new}
expect:
  - {at: 59s, event: work_ended, at_most: 19}
  - {target: cache, accepted: 20}
