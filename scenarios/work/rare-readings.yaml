# Members speak more often than they read. The work of one that has died goes to others.
version: 2
name: rare-readings
description: Work, the work of a dead member is run by others
seeds: 1..20
duration: 400s
cluster: {nodes: 4, voters: 3, config: {work_items: 16, heartbeat_every: 1s}}
targets: {things: {runs: cache_purge, takes: 20s}}
timeline:
  - {at: 40s, work: {id: w, action: cache_purge, idempotent: true}, on: n1, every: 20ms, count: 16}
  - {at: 45s, crash: n4}
expect:
  - {event: work_ended, of: n1, count: 16}
