# A node is asked to stop while it runs items. It ends what runs, reports it, hands back what it has
# not begun, and is given nothing more: no run is interrupted, nothing is repeated.
version: 2
name: draining-gets-nothing
description: Work, and R12, a shutdown drains
tags: [work, shutdown]
include: [work.inc.yaml]
targets: {cache: {takes: 1s}}
timeline:
  - {at: 30s, work: {id: a, action: cache_purge}, on: n1, every: 40ms, count: 100}
  - {at: 31.5s, stop: n4}
expect:
  - {event: work_ended, of: n1, count: 100}
  - {event: work_alert, count: 0}
  - {target: cache, count: 100}
  - {by: 40s, event: stopped, of: n4, count: 1}
