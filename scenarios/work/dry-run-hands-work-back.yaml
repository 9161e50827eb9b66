version: 2
include: dry-run.inc.yaml
name: dry-run-hands-work-back
description: Work, members in dry run hand items on to the one that is not
tags: [work, orders]
timeline:
  - {at: 0s, crash: [n1, n2]}
  - {at: 1ms, restart: [n1, n2], config: dry, bootstrap: true}
  - {at: 10s, work: {id: item, action: cache_purge}, on: n3, every: 1s, count: 4}
  - {at: 10s, work: {id: again, action: cache_purge, idempotent: true}, on: n3, every: 1s, count: 4}
expect:
  - {event: work_started, of: n3, count: 8}
  - {target: things, accepted: 8}
