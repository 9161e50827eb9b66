# The item is accepted before there is a leader.
version: 2
include: dry-run.inc.yaml
name: dry-run-holds-open-work
description: Work, an open item waits until its submitter's dry run is over
tags: [work, orders]
timeline:
  - {at: 1s, work: {id: item, action: cache_purge}, on: n2}
  - {at: 1500ms, dry_run: true, on: n2}
  - {at: 30s, dry_run: false, on: all}
expect:
  - {at: 30s, event: work_started, count: 0}
  - {target: things, accepted: 1}
