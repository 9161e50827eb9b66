# A process that is its own cluster, without a store: its journal is the board. It dies in the middle
# of runs; what is idempotent it repeats, and of the rest it says that nobody knows.
version: 2
name: work-without-store
description: Work, with a coordinator of another kind
tags: [work, local]
include: [work.inc.yaml]
cluster: {nodes: 1, config: {coordinator: {type: local}}}
timeline:
  - {at: 10s, work: {id: a, action: cache_purge, idempotent: true}, on: n1, every: 30ms, count: 40}
  - {at: 10s, work: {id: b, action: cache_purge}, on: n1, every: 30ms, count: 20}
  - {at: 12s, crash: n1, for: 3s}
expect:
  - {event: work_ended, of: n1, at_least: 55}
