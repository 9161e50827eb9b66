# A limitation: see docs/reference/limitations.md. Members do not publish `work_items`, so the leader
# also assigns items to one that never reads them.
version: 1
name: member-without-work
description: "Work, items wait beside a member with `work_items: 0` (a limitation)"
tags: [work]
include: [work.inc.yaml]
seeds: 1..3
cluster: {nodes: 3, configs: {idle: {work_items: 0}}}
timeline:
  - {at: 10s, stop: n3}
  - {at: 20s, restart: n3, config: idle}
  - {at: 60s, work: {id: a, action: cache_purge}, on: n1, every: 100ms, count: 20}
expect_failure: work_ends
