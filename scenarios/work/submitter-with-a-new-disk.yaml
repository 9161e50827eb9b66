# A submitter has had hundreds of items run, more than their assignees remember. Then it gets a new disk, and
# its journal counts from 1 again. It takes no item until it has its vote back, and its next items are not taken for
# runs that were forgotten.
version: 2
name: submitter-with-a-new-disk
description: Work, the items of a submitter with a new disk run
tags: [work, crash, disk]
seeds: 1..5
duration: 130s
cluster: {process: muster, nodes: 3, config: {work_items: 64}}
targets: {cache: {runs: cache_purge, takes: 20ms}}
assumptions: {durable_voters: false}
timeline:
  - {at: 30s, work: {id: a, action: cache_purge}, on: n1, every: 50ms, count: 600}
  - {at: 65s, crash: n1, disk: lost}
  - {at: 66s, restart: n1}
  - {at: 70s, work: {id: early, action: cache_purge}, on: n1}
  - {at: 75s, voter_init: n1, floor: 1000}
  - {at: 110s, work: {id: b, action: cache_purge}, on: n1, every: 100ms, count: 10}
  - {at: 112s, work: {id: c, action: cache_purge, idempotent: true}, on: n1, every: 100ms, count: 10}
expect:
  - {event: work_refused, count: 1}
  - {event: work_alert, at_most: 0}
  - {event: work_started, after: 110s, count: 20}
