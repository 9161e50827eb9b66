# All members are restarted in turn while items that must not run twice are under way. Each stops only when Redis has the results
# of its runs, so no item that has run ends as unknown.
include: ../lease.inc.yaml
name: stopped-while-it-works
description: results of work survive an orderly stop
tags: [work, stop]
duration: 120s
cluster: {config: {work_items: 16}}
targets: {things: {runs: default, takes: 4s}}
timeline:
  - {at: 20s, work: {id: job, action: cache_purge}, on: n1, every: 1s, count: 30}
  - {at: 25s..28s, stop: n2, for: 12s}
  - {at: 43s..46s, stop: n3, for: 12s}
always: [work_result_kept]
eventually: [work_ends]
