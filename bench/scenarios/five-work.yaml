# Five members that take 64 work items a second, from whichever node: each is journaled, assigned,
# granted, run and ended.
version: 2
name: five-work
description: the speed of a cluster at work
duration: 120s
cluster: {nodes: 5, config: {work_items: 64}}
targets: {cache: {runs: cache_purge, takes: 50ms}}
timeline:
  - {at: 20s, work: {id: w, action: cache_purge, idempotent: true}, on: any, every: 15625us, count: 5760}
eventually: [work_ends]
