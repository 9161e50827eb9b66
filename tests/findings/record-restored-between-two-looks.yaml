# An old dump brings n1's record back. The members see it stand still from then on, and n2 takes it for
# dead after a lease_ttl; the first script since comes later than the restore, so that what stands
# after it had stood for longer than since that script. Found by muster fuzz.
version: 2
name: record-restored-between-two-looks
description: R1 as it is judged, a record that a dump has brought back has stood since then
seeds: 1..20
duration: 40s
cluster:
  process: muster
  nodes: 3
  config: {lease_ttl: 4s, renew_every: 800ms, renew_deadline: 3s, poll_every: 400ms,
           heartbeat_every: 800ms}
timeline:
  - {at: 7s, store: dump}
  - {at: 10s, for: 2s, stop: n1}
  - {at: 20s, clock: store, step: -27s}
  - {at: 30s, store: restore}
