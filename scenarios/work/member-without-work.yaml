version: 2
name: member-without-work
description: "Work goes around a voter and a non-voter with `work_items: 0`"
tags: [work]
include: [work.inc.yaml]
seeds: 1..5
cluster: {nodes: 4, voters: 3, configs: {idle: {work_items: 0}}}
timeline:
  - {at: 10s, stop: [n3, n4]}
  - {at: 20s, restart: [n3, n4], config: idle}
  - {at: 60s, work: {id: a, action: cache_purge}, on: n1, every: 100ms, count: 20}
  - {at: 60s, work: {id: b, action: cache_purge, idempotent: true}, on: n2, every: 100ms, count: 20}
expect:
  - {at: 70s, target: cache, accepted: 40}
  - {event: work_assigned, count: 40}
