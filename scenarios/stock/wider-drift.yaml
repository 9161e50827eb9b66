# Two members are restarted with a wider max_clock_drift_ppm, and their clocks run that fast.
version: 2
name: stock-wider-drift
description: what muster fuzz starts from holds without faults
duration: 60s
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: ${NODES:3}
  config:
    lease_ttl: 6s
    renew_every: 1200ms
    renew_deadline: 4s
    request_timeout: 400ms
    poll_every: 600ms
    heartbeat_every: 1200ms
    vote_ttl: 8s
    health_ttl: 16s
  configs:
    wide: {max_clock_drift_ppm: 100000}
timeline:
  - {at: 12s, crash: [n2, n3]}
  - {at: 12s, restart: [n2, n3], config: wide}
  - {at: 12s, clock: [n2, n3], drift: +100000ppm}
fuzz: {surroundings: true, often: [pause, store_evict]}
eventually: [leader_returns, members_listed]
