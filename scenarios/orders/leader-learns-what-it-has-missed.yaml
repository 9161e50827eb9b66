# n3 is cut off while a dry run is confirmed, and there is no ledger. n1 dies, Redis loses everything, and n3 returns. It
# asks the voters for their orders before it acts as the leader.
include: orders.inc.yaml
name: leader-learns-what-it-has-missed
description: R16, a new leader knows every confirmed command
tags: [orders, dry-run, handover, store]
cluster: {config: {hold_history: false}}
timeline:
  - {at: 18s, switchover: n1}
  - {at: 20s, for: 25s, partition: [[n3], [store]]}
  - {at: 25s, dry_run: true, on: n1}
  - {at: 40s, crash: n1}
  - {at: 44s, store: flushall}
expect:
  - {by: 26s, event: orders_held, of: n1}
  - {target: modes, accepted: 0}
always: [dry_run_runs_nothing]
