# n2's write of the ledger times out, and Redis executes it only after two later ones. By then n2 has stopped, and n1,
# which has another electorate and so no copy, must still find the cooldown in n2's key. Found by muster fuzz.
version: 2
name: ledger-write-comes-late
description: R16, a late write does not replace a newer ledger
tags: [handover]
seeds: 1..20
duration: 40s
cluster:
  nodes: 2
  next: [n1]
  config: {authority: store, poll_interval: 1s, cooldowns: {safe_mode: 2}}
health: {n2: [{at: 4s, failed_components: 2}]}
timeline:
  - {at: 8s, stop: n1}
  - {at: 9s, restart: n1, electorate: next}
  - {at: 25s, for: 1s, store: slow, latency: 3s}
  - {at: 28s, stop: n2}
always: [limits_at_target]
