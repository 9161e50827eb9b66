# Each server submits the nightly item by its own clock, and that of n3 is four seconds late: the item has run by then. Its id is
# remembered for a minute, so it does not run again. After that minute the id is free.
version: 2
name: submitted-by-a-late-clock
description: Work, the id of an ended item is remembered for as long as the config says
tags: [work]
seeds: 1..20
duration: 180s
cluster: {nodes: 3, config: {work_items: 8, work_remembered: 60s}}
network: {latency: 1ms..5ms}
targets: {cache: {runs: cache_purge, takes: 200ms}}
timeline:
  - {at: 40s, work: {id: nightly, action: cache_purge}, on: n1}
  - {at: 40s, work: {id: nightly, action: cache_purge}, on: n2}
  - {at: 44s, work: {id: nightly, action: cache_purge}, on: n3}
  - {at: 120s, work: {id: nightly, action: cache_purge}, on: n3}
expect:
  - {at: 119s, target: cache, accepted: 1}
  - {event: work_ended, count: 4}
  - {target: cache, accepted: 2}
always: [work_once]
eventually: [work_ends]
