# A process loses the lock to a twin while it drains. Then a second twin takes the lock. That is not a lock of a former
# life either, so the first process must leave it alone.
version: 2
name: astra-stops-between-two-twins
description: R9, a process that has met a twin releases only its own locks
tags: [wire, twin]
seeds: 1..20
duration: 20s
cluster: {nodes: 1, config: {coordinator: {wire: astra}, stop_time: 2s}}
targets: {cache: {runs: cache_purge, takes: 3s}}
assumptions: {unique_ids: false}
timeline:
  - {at: 11s, twin: n1}
  - {at: 11s, trigger: cache_purge}
  - {at: 11s, stop: n1}
  - {at: 13s, twin: leader}
expect: [{event: stopped, count: 1}]
