# The store is 150 ms away, one way, with outliers of half a second, and syncs of the voters' disks
# take 50 ms. All of it is slower than the failover bound allows for; a leader there is, and stays.
include: ../lease.inc.yaml
name: far-away
description: R6, a slow but steady store costs time, not leaders
tags: [store, slow]
duration: 150s
network: {latency: 150ms..170ms, tail: {share: 1%, max: 300ms}}
disk: {sync: 50ms..60ms}
timeline:
  - {at: 60s, crash: leader}
expect:
  - {by: 30s, leader: any}
  - {by: 90s, after: 61s, leader: any}
  - {event: leader_elected, count: 2}
