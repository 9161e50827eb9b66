# n3 wakes up from a long pause, has a bid of before executed, and gives it up: the tombstone in which n2 had named n1 is gone, so n2 may campaign.
# `handover_kept` still waited for n1. Found by muster fuzz.
version: 2
name: late-bid-of-a-third
description: a successor is waited for as long as it is named
seeds: 1..100
duration: 30s
cluster:
  nodes: 3
  config: {lease_ttl: 7500ms, renew_every: 1500ms, renew_deadline: 5s, poll_every: 700ms, heartbeat_every: 3s}
timeline:
  - {at: 7.57s, for: 17s, pause: n3}
  - {at: 23s, stop: n1}
  - {at: 24s, switchover: n1, optional: true}
