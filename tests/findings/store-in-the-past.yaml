# The store's clock is put back by more than a lease, then the store itself to a dump: the record of
# a leader that has crashed stands there again, and would for long. Who has seen it stand still for a
# lease_ttl takes it over, as it may. Found by muster fuzz.
version: 2
name: store-in-the-past
description: R1 as it is judged, a leader record that a fault brought back is as old as its writing
seeds: 1..5
duration: 30s
cluster:
  nodes: 3
  config: {lease_ttl: 6s, renew_every: 1200ms, renew_deadline: 4s, poll_every: 600ms,
           heartbeat_every: 1s}
timeline:
  - {at: 10s, store: dump}
  - {at: 20s, clock: store, step: -92.613s}
  - {at: 20s, crash: [n2]}
  - {at: 20s, store: restore}
