# n3 dies as it is alone with the newest ledger, whose key is lost; its record goes on saying that there is one. n2 has
# the one before, which a majority held. A leader that asks only for the newest never acts again.
version: 2
name: ledger-of-the-dead
description: R16, a new leader takes what there is, also when the newest of all is gone with its voter
seeds: 1..20
duration: 70s
cluster:
  nodes: 3
  config: {lease_ttl: 6s, renew_every: 1200ms, renew_deadline: 4s, request_timeout: 400ms, poll_every: 600ms,
           heartbeat_every: 1200ms, vote_ttl: 7200ms, poll_interval: 1200ms, cooldowns: {safe_mode: 1}}
targets: {things: {runs: default, takes: 50ms}}
timeline:
  - {at: 12s, switchover: n3, optional: true}
  - {at: 15s, for: 7s, partition: [[n1], [store]]}
  - {at: 16s, trigger: safe_mode, on: n3}         # n3 and n2 hold that
  - {at: 19s, for: 2s, pause: n2}
  - {at: 19.5s, trigger: safe_mode, on: n3}       # n3 alone holds that
  - {at: 20s, crash: n3}
  - {at: 20.1s, store: evict, key: ledger}
  - {at: 20.2s, clock: store, step: -1h}
  - {at: 33s, switchover: n1, optional: true}
  - {at: 36s, health: {n1: {failed_components: 2}}}
eventually: [faults_answered]
