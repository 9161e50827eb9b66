# The leader begins a dry run while the others are down. It dies, and Redis evicts the key with its orders. The next
# leader finds the dry run in the ledger, and passes it on.
version: 2
name: dry-run-only-in-the-ledger
description: R16, the ledger hands on a dry run that no member could read
tags: [orders, dry-run, handover, crash, store]
seeds: 1..10
duration: 150s
cluster:
  nodes: 3
  config: {authority: store, orchestrator: enhanced}
timeline:
  - {at: 30s, for: 20s, crash: followers}
  - {at: 35s, dry_run: true, on: leader}
  - {at: 40s, crash: leader}
  - {at: 41s, store: evict, key: "*:phase:*"}
expect:
  - {event: orders_held, count: 0}
  - {at: 140s, state: {dry_run: "on"}, of: leader}
  - {at: 140s, state: {dry_run: "on"}, of: followers}
