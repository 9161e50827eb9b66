# The dump has a grant that n1 then hands back. When it returns, n1's dry run is over and the item has run on n2, whose
# pause keeps it from correcting the board.
version: 2
include: dry-run.inc.yaml
name: dry-run-ends-before-a-rollback
description: Work, a grant that was handed back in dry run does not run when Redis brings it back
tags: [work, orders]
timeline:
  - {at: 0s, crash: [n1, n3]}
  - {at: 1ms, restart: [n1, n3], config: dry, bootstrap: true}
  - {at: 10s, work: {id: item, action: cache_purge}, on: n2}
  - {when: work_granted, for: 200ms, pause: [n1, n3]}
  - {when: work_granted, then: 100ms, store: dump}
  - {at: 20s, dry_run: false, on: all}
  - {at: 25s, for: 2s, pause: n2}
  - {at: 25s, store: restore}
expect:
  - {event: work_granted, at_least: 2}
  - {event: work_started, count: 1}
