# n3 stands still while a second process starts under its name, and both speak and read at one pace: each reads nothing but
# its own words. Who comes back from a pause asks who else there is.
version: 2
name: twin-back-from-a-pause
description: R9, two processes of one name part, also after a pause
seeds: 1..40
duration: 60s
cluster:
  nodes: 3
  config:
    lease_ttl: 6s
    renew_every: 1200ms
    renew_deadline: 4s
    poll_every: 600ms
    heartbeat_every: 600ms
assumptions: {unique_ids: false}
timeline:
  - {at: 0s, for: 10s, pause: n2}
  - {at: 6s, for: 5s, pause: n1}
  - {at: 6.1s, for: 17.4s, pause: n3}
  - {at: 10s, twin: n3}
  - {at: 23.5s, reset: leader}  # hits n3'
eventually: [twins_part]
