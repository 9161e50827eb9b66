# n2 is dead, and n1 has just replaced its record, when the store crashes and comes back as it was a
# second ago. n3 has never read anything but n2's record, which stands still for a lease_ttl: it
# replaces it, rightly. Found by muster fuzz.
version: 2
name: dead-record-comes-back
description: R1 as it is judged, a record that comes back is as old as when it was written
seeds: 1..20
duration: 50s
store: {persistence: everysec}
cluster: {process: muster, nodes: 3}
timeline:
  - {at: 30s, crash: n2}
  - {at: 30s, clock: store, step: -3472ms}
  - {at: 42690ms, for: 100ms, store: crash}
