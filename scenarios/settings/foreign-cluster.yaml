# Another cluster with this one's name runs in the same Redis: its leader record stands there, and its
# members are not ours. Whoever is joining refuses and says why. The same happens later to a cluster that
# runs: it names the stranger and goes on.
version: 2
name: foreign-cluster
description: two clusters of one name do not merge in silence
tags: [settings, start]
seeds: 1..20
duration: 120s
cluster: {nodes: 3}
timeline:
  - at: 50s
    store: set
    key: "{muster:muster}:settings:x1"
    value: "M 000000000000000000000000000000a1 lease_ttl=15000 longest=15000 authority=voters disk=00000000000000a1 voter=x1:00000000000000a1 voter=x2:00000000000000a2"
  - {at: 60s, stop: n3}
  - {at: 61s, store: set, key: "{muster:muster}:leader", value: "H 90 800005dc00000001 1 x1 000000000000000000000000000000a1 0 0", for: 12s}
  - {at: 62s, restart: n3}
expect:
  - {by: 75s, event: foreign_cluster, of: n3, count: 1}
  - {event: foreign_cluster, count: 3}
  - {by: 115s, after: 90s, leader: {not: n3}}
  - {at: 110s, of: n3, state: {life: refused}}
