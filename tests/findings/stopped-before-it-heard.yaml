# n3 leads, and n2 is away. n1 is slow, and has been stopped before it hears that its read-only disk refused the new ledger.
version: 2
name: stopped-before-it-heard
description: what a voter has not heard of its disk when it stops is not held
seeds: 1..5
duration: 70s
cluster:
  nodes: 3
  config: {lease_ttl: 10s, renew_every: 2s, renew_deadline: 6667ms, request_timeout: 666ms, poll_every: 1s, heartbeat_every: 2s, poll_interval: 2s, cooldowns: {safe_mode: 1s}}
timeline:
  - {at: 14s, switchover: n3}
  - {at: 17s, trigger: safe_mode, on: n3}
  - {at: 20s, for: 10s, pause: n2}
  - {at: 20s, for: 10s, disk: read_only, of: n1}
  - {at: 20s, for: 10s, slow: n1, by: 400ms}
  - {at: 21s, trigger: safe_mode, on: n3}
  - {at: 22s, for: 10s, stop: n1}
  - {at: 29s, crash: n3}
  - {at: 29.5s, store: flushall}
  - {at: 55s, switchover: n1}
