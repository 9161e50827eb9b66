# All members are far from Redis: an answer comes within the request timeout, but a new connection and its first request
# together take longer. Connections break, or die without a word.
version: 2
name: stock-far-store
description: what muster fuzz starts from holds without faults
duration: 90s
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: ${NODES:3}
  config:
    lease_ttl: 8s
    renew_every: 1600ms
    renew_deadline: 5400ms
    request_timeout: 300ms
    poll_every: 800ms
    heartbeat_every: 1600ms
network: {latency: 60ms..80ms}
fuzz:
  often: [reset, reset, reset_silent, reset_silent, crash, stop, pause, partition,
          partition_one_way, store_reset, store_crash, store_lose_reply]
  without: [others]
eventually: [members_listed, leadership_stable]
