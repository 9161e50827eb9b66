# A candidate that is far from the store, and a store that keeps commands waiting: answers come when
# an attempt to lead is over, or its process is leaving.
version: 2
name: stock-far-candidate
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
    request_timeout: 800ms
    poll_every: 600ms
    heartbeat_every: 1200ms
network: {latency: 1ms..5ms, links: {n1-store: {latency: 300ms}}}
fuzz:
  often: [stop, stop, store_slow, store_slow, crash, pause, link, store_lose_reply, step_down]
  without: [others]
eventually: [members_listed]
