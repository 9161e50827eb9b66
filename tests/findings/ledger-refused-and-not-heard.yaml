# n1 is slow and its disk is read-only: it is killed before it hears that the new ledger was refused. `history_held` took that ledger for held.
# Found by muster fuzz.
version: 2
name: ledger-refused-and-not-heard
description: a ledger that a disk has refused was held by nobody
seeds: 1..50
duration: 30s
cluster:
  nodes: 3
  config: {lease_ttl: 7500ms, renew_every: 1500ms, renew_deadline: 5s, poll_every: 750ms, heartbeat_every: 3s, recovery_policies: {}}
timeline:
  - {at: 5s, dry_run: true}
  - {at: 10s, for: 10s, disk: read_only}
  - {at: 13s, for: 10s, slow: n1, by: 200ms}
  - {at: 15s, phase: SAFE_MODE}
  - {at: 21s, for: 10ms, crash: leader}
