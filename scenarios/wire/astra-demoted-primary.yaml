# Members that speak the origin's wire, at a Redis whose primary becomes a read-only replica: first the
# address leads to the new one at once, then only after ten seconds.
version: 2
name: astra-demoted-primary
description: R10, members on the origin's wire leave a replica, too
tags: [wire, store, failover]
seeds: 1..20
duration: 150s
cluster: {process: muster, nodes: 3, config: {coordinator: {wire: astra}}}
network: {latency: 1ms..5ms}
store: {replicas: 1}
timeline:
  - {at: 40s, store: demote}
  - {at: 80s, for: 10s, store: stale_address}
  - {at: 80s, store: demote}
  - {at: 80s, store: reset}
expect:
  - {event: replica_left, at_least: 6}
always: [one_valid_lease]
eventually: [leader_returns, members_listed, lock_not_left]
