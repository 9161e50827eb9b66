# A claim is still decided: its job belongs to the caller, and is no action of the member.
version: 2
include: dry-run.inc.yaml
name: dry-run-refuses-work
description: Work, a member with `dry_run_mode` refuses items
tags: [work, orders]
cluster: {config: {dry_run_mode: true}}
timeline:
  - {at: 10s, work: {id: item, action: cache_purge}, on: all}
  - {at: 20s, work: {id: report, action: muster.claim}, on: n1}
expect:
  - {event: work_refused, count: 3}
  - {at: 20s, event: target_started, count: 0}
  - {event: target_started, count: 1}
