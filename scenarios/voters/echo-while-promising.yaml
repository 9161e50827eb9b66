# SPDX-License-Identifier: Apache-2.0
# A failover leaves n2 with the old store, where the leader's record stands still: after a full
# lease_ttl it promises itself a new epoch. Its disk takes two seconds for that, and meanwhile the
# stores are one again, and n2 reads that the old leader is well. It must not stand for both.
version: 2
name: echo-while-promising
description: R5, who is about to promise anew echoes the old leader no more
seeds: 1..50
duration: 40s
cluster:
  nodes: 3
  config: {lease_ttl: 6s, renew_every: 1200ms, renew_deadline: 4s, request_timeout: 400ms, poll_every: 600ms}
store: {replicas: 2}
timeline:
  - {at: 13s, for: 9s, store: failover, stay: [n2]}
  - {at: 14s, for: 15s, disk: slow, latency: 2s, on: n2}
always: [voter_waits, one_valid_lease]
