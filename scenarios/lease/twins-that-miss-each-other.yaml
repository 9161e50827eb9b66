# n3 and its twin write to one key in turn. Each reads as often as it writes, and in a rare seed n3 reads only what
# it has just written itself. It hears its twin ask, though, and asks back: so it learns that there are two.
# Found by muster fuzz.
version: 2
name: twins-that-miss-each-other
description: R9, who hears another ask under its own name finds out who that is
tags: [twin, partition]
seeds: 1..50
duration: 35s
cluster:
  nodes: 3
  config:
    lease_ttl: 6s
    renew_every: 1200ms
    renew_deadline: 4s
    poll_every: 600ms
    heartbeat_every: 600ms
    vote_ttl: 4s
assumptions: {unique_ids: false}
timeline:
  - {at: 10s, for: 8s, partition: [[n3], [store]]}
  - {at: 11s, twin: n3}
eventually: [twins_part]
