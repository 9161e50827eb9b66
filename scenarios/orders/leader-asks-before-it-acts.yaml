# n3 is cut off for a moment, and misses a confirmed dry run. It becomes the leader before its next heartbeat, and there is
# no ledger. So it asks the voters for their orders before it acts.
version: 2
name: leader-asks-before-it-acts
description: R16, a new leader obeys a confirmed command that it has not read yet
tags: [orders, dry-run, handover, partition]
seeds: 1..20
duration: 90s
cluster:
  nodes: 3
  config: {orchestrator: enhanced, hold_history: false, heartbeat_every: 20s, vote_ttl: 90s, health_ttl: 120s}
targets: {modes: {runs: safe_mode}}
timeline:
  - {at: 55s, switchover: n1, optional: true}
  - {at: 64s, for: 2s, partition: [[n3], [store]]}
  - {at: 64500ms, dry_run: true, on: n1}
  - {at: 65s, store: reset}
  - {at: 70s, switchover: n3}
  - {when: leader_elected, after: 70s, then: 1s, trigger: safe_mode, on: n3}
expect:
  - {by: 65s, event: orders_held, of: n1}
  - {after: 70s, result: skipped_dry_run, action: safe_mode, of: n3, count: 1}
always: [dry_run_runs_nothing]
