# The store is dead for a minute. Nobody leads meanwhile; actions that need no lease go on; a
# leader is back within the bound after the restart.
include: ../lease.inc.yaml
name: long-outage
description: R4, without the store local actions go on
tags: [store, crash, recovery]
duration: 150s
cluster: {config: {poll_interval: 5s}}
health: {n1: [{at: 60s, retry: 60}], n2: [{at: 60s, components: {radio: FAILED, power: FAILED}}]}
targets: {cache: {runs: cache_purge, heals: n1}, modes: {runs: safe_mode, heals: n2}}
timeline:
  - {at: 30s, for: 60s, store: crash}
expect:
  - {during: [46s, 90s], leader: none}
  - {event: store_lost, count: 3}
  - {by: 75s, target: cache, accepted: 1}
  - {by: 90s, result: skipped_store_lost, action: safe_mode, of: n2}
  - {by: 112s, after: 91s, leader: any}
  - {by: 130s, after: 90s, target: modes, at_least: 1}
eventually: [leader_returns, members_listed, leadership_stable, faults_answered]
