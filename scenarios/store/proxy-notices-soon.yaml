# A planned failover behind a proxy that checks every second, with a quick lease: every connection is
# cut, and the members are back at the old primary before the proxy has noticed.
include: ../lease.inc.yaml
name: proxy-notices-soon
description: R10, a member that is back at the old primary too soon goes on to the new one
tags: [store, failover]
seeds: 1..50
duration: 90s
cluster: {config: {lease_ttl: 3s, renew_every: 500ms, renew_deadline: 2s, request_timeout: 500ms, poll_every: 250ms, heartbeat_every: 1s}}
store: {replicas: 1}
timeline:
  - {after: 20s, when: lease_extended, for: 1500ms, store: stale_address}
  - {after: 20s, when: lease_extended, store: demote}
  - {after: 20s, when: lease_extended, store: reset}
expect:
  - {by: 26s, after: 20s, event: replica_left, at_least: 3}
  - {during: [27s, 90s], leader: any}
eventually: [leader_returns, members_listed, leadership_stable]
