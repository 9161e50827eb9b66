# The lease_ttl was raised, and n2 now goes back to the shorter one. Only its disk knows the lease of n1.
include: restart-on-empty-store.inc.yaml
name: restart-with-shorter-lease
description: R1, a restarted member remembers how long a lost lease may last
cluster: {configs: {longer: {lease_ttl: 15s}, shorter: {lease_ttl: 6s}}}
timeline:
  - {at: 0s, pause: n2, for: 4s}
  - {at: 10s, crash: n2}
  - {at: 11s, crash: n1}
  - {at: 11s, store: flushall}
  - {at: 12s, restart: all, config: longer}
  - {at: 20s, pause: n2, for: 12s}
  - {at: 40s, pause: n1}
  - {at: 40s, store: flushall}
  - {at: 40s, crash: n2}
  - {at: 40600ms, restart: n2, config: shorter}
expect:
  - {after: 32s, by: 40s, leader: n1}
  - {after: 55s, by: 60s, event: leader_elected}
