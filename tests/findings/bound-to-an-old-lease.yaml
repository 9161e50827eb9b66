# The clock of Redis is set back, so the lease of the 0.1.0 leader measures 36 minutes. n3 misses its release, and has to wait
# that long before it backs anyone else. Found by muster fuzz.
version: 1
name: bound-to-an-old-lease
defends: R5, the wait for a lease of version 0.1.0 takes precedence over the return of redundancy
seeds: 1
duration: 40s
cluster:
  nodes: 3
  config: {release: 0.1.0, lease_ttl: 4s, heartbeat_every: 800ms}
  configs: {longer: {release: this}}
timeline:
  - {at: 10s, crash: n1}
  - {at: 10s, restart: n1, config: longer}
  - {at: 14s, crash: n2}
  - {at: 14s, restart: n2, config: longer}
  - {at: 15.4s, clock: store, step: -2157.31s}
  - {at: 16.4s, stop: n3}
  - {at: 20s, clock: store, step: 510s}
  - {at: 20s, restart: n3, config: longer}
expect: [{after: 20s, by: 40s, event: promised, of: n3, count: 0}, {at: 40s, leader: any}]
