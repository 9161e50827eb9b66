# Version 0.1.0 does not confirm its items. Whichever version submits, leads and runs, they all run, also
# on a member that has gone back.
version: 1
name: upgraded-while-it-works
defends: Work, members of both versions run each other's items
tags: [work, upgrade]
include: [work.inc.yaml]
seeds: 1..10
duration: 200s
cluster: {nodes: 3, config: {release: 0.1.0}, configs: {newer: {release: this}, older: {release: 0.1.0}}}
timeline:
  - {at: 20s, stop: n1}
  - {at: 30s, restart: n1, config: newer}
  - {at: 50s, work: {id: a, action: cache_purge}, on: all, every: 100ms, count: 10}
  - {at: 60s, stop: n2}
  - {at: 70s, restart: n2, config: newer}
  - {at: 90s, work: {id: b, action: cache_purge}, on: n2, every: 100ms, count: 20}
  - {at: 100s, stop: n1}
  - {at: 110s, restart: n1, config: older}
  - {at: 140s, work: {id: c, action: cache_purge}, on: n2, every: 100ms, count: 20}
expect:
  - {event: work_alert, count: 0}
  - {event: work_ended, of: n2, after: 140s, by: 150s, count: 20}
