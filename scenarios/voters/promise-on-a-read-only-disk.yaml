# One voter's disk is read-only when a leader is elected. Its promise is not durable, so it is none,
# and an attempt of its own is released again; the other two voters are enough.
include: ../lease.inc.yaml
name: promise-on-a-read-only-disk
description: R3, a promise that is not on the disk is no promise
tags: [voter, disk]
duration: 150s
timeline:
  - {at: 25s, for: 80s, disk: read_only, of: n3}
  - {at: 30s, stop: leader, as: old}
  - {at: 32s, restart: old}
expect:
  - {by: 100s, after: 31s, leader: {not: n3}}
  - {after: 30s, by: 105s, event: promised, of: n3, count: 0}
eventually: [leader_returns, members_listed]
