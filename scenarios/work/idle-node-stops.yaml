# n2 is told to stop and has nothing to do. Until the leader reads that, it gives it work; so n2 stays for two readings
# more and hands that back. Nothing of it ends as unknown.
version: 2
name: idle-node-stops
description: R12, Work, whoever shuts down in good order leaves nothing unknown behind
seeds: 1..20
duration: 80s
cluster: {nodes: 3, config: {work_items: 16}}
timeline:
  - {at: 30s, stop: n2}
  - {at: 30s, work: {id: w, action: cache_purge}, on: n1, every: 20ms, count: 16}
expect:
  - {event: work_ended, of: n1, count: 16}
  - {event: work_alert, count: 0}
