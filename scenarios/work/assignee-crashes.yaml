# The same with items that must not run twice. Nobody can know how far the dead node came: the one
# terminal record says `unknown`, and somebody is alerted.
version: 2
name: assignee-crashes
description: Work, an interrupted intent that is not idempotent ends as unknown and alerts
tags: [work, crash]
include: [work.inc.yaml]
targets: {cache: {takes: 2s}}
timeline:
  - {at: 30s, work: {id: a, action: cache_purge}, on: n1, every: 100ms, count: 20}
  - {after: 30s, when: work_started, of: n3, then: 500ms, crash: n3}
expect:
  - {event: work_ended, of: n1, count: 20}
  - {event: work_alert, of: n1, at_least: 1}
  - {target: cache, at_most: 20}
