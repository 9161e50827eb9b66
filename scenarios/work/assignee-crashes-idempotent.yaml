# A node dies in the middle of a run and stays down. The leader notices that it is gone and gives the
# item to another one, with a higher number: it may run twice, and it must end.
version: 2
name: assignee-crashes-idempotent
description: Work, a successor repeats an interrupted intent that is idempotent
tags: [work, crash]
include: [work.inc.yaml]
targets: {cache: {takes: 2s}}
timeline:
  - {at: 30s, work: {id: a, action: cache_purge, idempotent: true}, on: n1, every: 100ms, count: 20}
  - {after: 30s, when: work_started, of: n3, then: 500ms, crash: n3}
expect:
  - {event: work_ended, of: n1, count: 20}
  - {target: cache, at_least: 21}
  - {event: work_alert, count: 0}
