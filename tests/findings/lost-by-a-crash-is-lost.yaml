# The simulated store brought back at its second restart what the crash before had lost: n1's last
# record, which n2 then took for a vote. Found by muster fuzz.
version: 2
name: lost-by-a-crash-is-lost
description: what the store had not on disk when it crashed stays lost
seeds: 2..6
duration: 20s
cluster:
  nodes: 3
  config:
    lease_ttl: 4000ms
    renew_every: 800ms
    renew_deadline: 3s
    poll_every: 400ms
    heartbeat_every: 800ms
    work_items: 16
store: {persistence: everysec}
timeline:
  - {at: 0s, health: {n3: {circuit_breaker: OPEN}}}
  - {at: 8s, stop: n1}
  - {at: 8.5s, for: 100ms, store: crash}
  - {at: 12s, store: restart}
