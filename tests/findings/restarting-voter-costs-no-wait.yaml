# A voter restarts while the cluster is founded. Until it has joined, its former record has no settings.
# Found by muster fuzz.
version: 2
name: restarting-voter-costs-no-wait
description: R5, new voters do not wait for a lease of unknown length where there is none
seeds: 1..10
duration: 30s
cluster: {nodes: 3, config: {lease_ttl: 6s, heartbeat_every: 1200ms, bootstrap: all}}
timeline:
  - {after: 300ms, when: out.disk, of: n3, then: 80us, for: 900ms, crash: n3, disk: torn}
eventually: [leader_returns]
