# A cluster with short times, so that a timeline takes half a minute over real processes.
version: 2
duration: 22s
cluster:
  process: muster
  nodes: 3
  start: 0s..300ms
  config:
    lease_ttl: 3s
    renew_every: 600ms
    renew_deadline: 2s
    request_timeout: 500ms
    poll_every: 300ms
    heartbeat_every: 1s
    vote_ttl: 6s
    health_ttl: 12s
    poll_interval: 1s
    cooldowns: {safe_mode: 1s}
    recovery_actions: {safe_mode: {timeout: 20s}}
network: {latency: 50us..500us}
