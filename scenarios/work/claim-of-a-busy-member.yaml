# The only member runs as many long items as it can, and has one more waiting. A caller still gets its answer at once.
version: 2
include: claims.inc.yaml
name: claim-of-a-busy-member
description: Claims, long work items do not hold a job back
tags: [work, claims]
duration: 90s
cluster:
  nodes: 1
  config: {work_items: 16, work_timeout: 40s}
targets: {things: {runs: cache_purge, takes: 30s}}
timeline:
  - {at: 10s, work: {id: long1, action: cache_purge}, on: n1}
  - {at: 10s, work: {id: long2, action: cache_purge}, on: n1}
  - {at: 10s, work: {id: long3, action: cache_purge}, on: n1}
  - {at: 10s, work: {id: long4, action: cache_purge}, on: n1}
  - {at: 10s, work: {id: long5, action: cache_purge}, on: n1}
  - {at: 10s, work: {id: long6, action: cache_purge}, on: n1}
  - {at: 10s, work: {id: long7, action: cache_purge}, on: n1}
  - {at: 10s, work: {id: long8, action: cache_purge}, on: n1}
  - {at: 10s, work: {id: long9, action: cache_purge}, on: n1}
  - {at: 15s, work: {id: report, action: muster.claim, wait: 5s}, on: n1}
expect:
  - {event: target_started, during: [15s, 20s], count: 1}
  - {event: target_started, count: 10}
