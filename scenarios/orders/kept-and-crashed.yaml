# Each member crashes as soon as it has said that its disk knows of the dry run. There is no ledger that
# could know of it besides.
include: orders.inc.yaml
name: kept-and-crashed
description: R16, what was acknowledged as kept is there after a crash
tags: [orders, dry-run, crash, disk]
cluster: {config: {hold_history: false}}
timeline:
  - {at: 20s, dry_run: true}
  - {when: orders_kept, of: n1, for: 3s, crash: n1}
  - {when: orders_kept, of: n2, for: 3s, crash: n2}
  - {when: orders_kept, of: n3, for: 3s, crash: n3}
  - {at: 2m, dry_run: false}
expect:
  - {at: 2m, target: modes, accepted: 0}
  - {target: modes, at_least: 1}
always: [dry_run_runs_nothing]
