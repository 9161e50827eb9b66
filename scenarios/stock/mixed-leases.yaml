# Members are restarted one by one, some with a much longer lease. Meanwhile each submits the same items by its own
# clock, and Redis remembers their ids.
version: 2
name: stock-mixed-leases
description: what muster fuzz starts from holds without faults
duration: 120s
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: ${NODES:3}
  config: {lease_ttl: 3s, heartbeat_every: 1s, work_items: 8, work_timeout: 2s, work_remembered: 20s}
  configs:
    longer: {lease_ttl: 18s, heartbeat_every: 2500ms}
targets:
  things: {runs: default, takes: 200ms}
timeline:
  - {at: 10s, work: {id: nightly, action: cache_purge}, on: n1, every: 10s, count: 4}
  - {at: 12s, work: {id: nightly, action: cache_purge}, on: n2, every: 10s, count: 4}
fuzz:
  surroundings: true
  length: 1s..20s
  until: 55s
  often: [restart, restart, crash, crash, stop, switchover, work]
  without: [others]
eventually: [leader_returns, members_listed, work_ends]
