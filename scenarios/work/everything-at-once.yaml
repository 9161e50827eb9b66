# Items from every node while leaders die, the store forgets, nodes stand still and the network falls
# apart: nothing is asked but the properties.
version: 2
name: everything-at-once
description: Work, all of it
tags: [work, storm]
duration: 400s
include: [work.inc.yaml]
network: {latency: 1ms..30ms, tail: {share: 2%, max: 300ms}}
store: {persistence: everysec}
targets: {cache: {takes: 400ms}}
timeline:
  - {at: 25s, work: {id: a, action: cache_purge, idempotent: true}, on: any, every: 150ms, count: 500, optional: true}
  - {at: 25s, work: {id: b, action: cache_purge}, on: any, every: 170ms, count: 500, optional: true}
  - {at: 35s, for: 8s, crash: leader}
  - {at: 45s, for: 5s, partition: [[n1, n2], [n3, n4, n5, store]]}
  - {at: 48s, store: flushall}
  - {at: 52s, for: 20s, pause: n3}
  - {at: 60s, for: 2s, crash: n4, disk: torn}
  - {at: 66s, store: dump}
  - {at: 69s, store: restore}
  - {at: 75s, for: 10s, partition: [[n5], [cache]]}
  - {at: 80s, for: 6s, store: answer, error: READONLY}
  - {at: 90s, store: crash}
  - {at: 92s, store: restart}
  - {at: 95s, for: 4s, crash: [n1, n2]}
  - {at: 100s, for: 3s, disk: error, of: n5}
