# Three members with short times and few polls, so that a lease period has few events; with links
# that differ, so that few of them fall into one instant. docs/how-to/crash-recovery.md says what was exhausted
# with it. Never run by itself.
version: 2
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
    heartbeat_every: 3s
network:
  latency: 1ms..20ms
  links: {n2-store: {latency: 1300us..20ms}, n3-store: {latency: 1700us..20ms}}
disk: {sync: 1500us..20ms}
