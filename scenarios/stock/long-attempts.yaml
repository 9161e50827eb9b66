# An attempt to lead may take long. What is known to be over has to be given up before its time is.
# A voter misses handovers, and must not begin to wait for a leader that is dead by then.
version: 2
name: stock-long-attempts
description: what muster fuzz starts from holds without faults
duration: 36s
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: ${NODES:3}
  config:
    lease_ttl: 6s
    confirm_timeout: 20s
    renew_every: 1200ms
    renew_deadline: 4s
    request_timeout: 400ms
    poll_every: 600ms
    heartbeat_every: 1200ms
    vote_ttl: 8s
    health_ttl: 16s
fuzz:
  surroundings: true
  until: 18s
  often: [partition, partition, switchover, switchover, store_answer, store_answer,
          store_forget_scripts, store_forget_scripts, crash, reset, trigger]
  without: [others]
  length: 1ms..10s
  count: 1..8
eventually: [leader_returns, campaign_repeated]
