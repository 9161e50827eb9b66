# Redis shows the past: it has replicas that lag, and executes commands long after they were sent. Heartbeats are frequent and
# expire soon, so much that is outdated arrives while it still matters.
# It needs polls that are rarer than heartbeats, and so gets a note.
version: 2
name: stock-past-store
description: what muster fuzz starts from holds without faults
duration: 42s
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: ${NODES:3}
  config:
    authority: voters
    lease_ttl: 9s
    renew_every: 2400ms
    renew_deadline: 6s
    request_timeout: 250ms
    poll_every: 1200ms
    heartbeat_every: 500ms
    vote_ttl: 2400ms
    health_ttl: 6s
store: {replicas: 2, lag: 10ms}
fuzz:
  surroundings: true
  from: 6s
  until: 26s
  often: [crash, crash, store_failover, store_failover, store_lose_reply, store_lose_reply,
          store_slow, store_slow, pause, partition, switchover]
  without: [others]
  length: 1ms..10s
  count: 1..8
eventually: [leader_returns, members_listed]
