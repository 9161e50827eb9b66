# n2 is told to stop while the store takes no writes, so the others cannot read that it drains, and go on giving it work.
version: 2
name: drain-said-late
description: R12, Work, whoever shuts down in good order leaves nothing unknown behind
seeds: 1..20
duration: 120s
cluster: {nodes: 3, config: {work_items: 16}}
timeline:
  - {at: 29900ms, for: 3800ms, store: answer, error: MISCONF}
  - {at: 30s, stop: n2}
  - {at: 34s, work: {id: w, action: cache_purge}, on: n1, every: 20ms, count: 16}
expect:
  - {event: work_ended, of: n1, count: 16}
  - {event: work_alert, count: 0}
