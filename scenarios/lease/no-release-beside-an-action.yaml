# The leader's daemon dies during a cluster action, which runs on. The next leader waits for the lease.
version: 2
name: no-release-beside-an-action
description: R22, a lease under which an action may still run is left to expire
tags: [lease, crash]
seeds: 1..20
duration: 70s
cluster: {nodes: 3}
targets:
  modes: {runs: safe_mode, takes: 8s}
timeline:
  - {at: 30s, trigger: safe_mode}
  - {when: target_started, then: 100ms, crash: leader, disk: cached, for: 2s}
expect:
  - {event: predecessor_released, count: 0}
  - {leaderless: {longest: 11s..21s}}
