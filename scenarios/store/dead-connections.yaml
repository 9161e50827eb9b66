# A firewall forgets every connection to Redis and tells nobody. New ones work. Each member finds out by itself: no
# answer comes to its next request, nor within another request_timeout. Then the leader dies.
include: ../lease.inc.yaml
name: dead-connections
description: a connection that died without a word costs no leadership and delays no election
tags: [store, network]
duration: 60s
timeline:
  - {at: 25s..28s, reset: all, silent: true}
  - {at: 35s, crash: leader, optional: true}
expect:
  - {during: [20s, 34s], leader: any}
  - {by: 57s, after: 35s, leader: any}
