# Nobody can reach the store for 35 seconds. A new leader has heard nothing of the others for as long, and must not take them for
# gone: what they run would end as unknown.
version: 2
name: alive-after-an-outage
description: Work, who was only cut off from the store with everybody else is not gone
seeds: 1..100
duration: 200s
cluster: {nodes: 5, voters: 3, config: {work_items: 16, work_timeout: 100s}}
targets: {things: {runs: cache_purge, takes: 60s}}
timeline:
  - {at: 30s, work: {id: w, action: cache_purge}, on: n1, every: 20ms, count: 16}
  - {at: 32s, for: 35s, partition: [[n1, n2, n3, n4, n5], [store]]}
expect:
  - {event: work_ended, of: n1, count: 16}
  - {event: work_alert, count: 0}
