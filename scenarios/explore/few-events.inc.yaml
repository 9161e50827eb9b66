# Three members with short times and few polls, so that a lease period has few events. Never run by
# itself.
version: 1
cluster:
  process: muster
  nodes: 3
  start: 0s..300ms
  config:
    lease_ttl: 1s
    renew_every: 300ms
    renew_deadline: 800ms
    request_timeout: 100ms
    poll_every: 150ms
    heartbeat_every: 1s
network: {latency: 1ms..20ms}
disk: {sync: 1ms..20ms}
