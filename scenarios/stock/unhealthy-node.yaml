# Leaders that hand over because their node is unhealthy. For a while all nodes are.
version: 2
name: stock-unhealthy-node
description: what muster fuzz starts from holds without faults
duration: 48s
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: ${NODES:3}
  config:
    lease_ttl: 4s
    heartbeat_every: 800ms
    vote_ttl: 4800ms
    health_ttl: 9600ms
    while_leading: [scheduler]
    health_failover: node
    health_recovery_time: 2s
timeline:
  - {at: 9s, for: 6s, health: {leader: {system: FAILED}}}
  - {at: 20s, for: 10s, health: {all: {system: FAILED}}}
fuzz:
  surroundings: true
  length: 100ms..20s
  often: [health, health, program, crash, stop, pause, partition, clock_drift, store_flushall,
          store_lose_reply, disk_read_only, step_down, switchover]
  without: [others]
  config: {authority: [voters, store]}
eventually: [leader_returns, members_listed, leadership_stable]
