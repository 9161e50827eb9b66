# Only the leader is told of a dry run, and dies. The others have learned it at once, and so its successor
# obeys it.
include: orders.inc.yaml
name: dry-run-outlives-the-leader
description: R16, a change of leader does not end a dry run
tags: [orders, dry-run, handover, crash]
timeline:
  - {at: 20s, dry_run: true, on: leader}
  - {at: 40s, crash: leader}
  - {at: 2m, dry_run: false, on: leader}
expect:
  - {by: 25s, event: orders_held, count: 1}
  - {at: 2m, target: modes, accepted: 0}
  - {by: 21s, event: dry_run, count: 3}
  - {target: modes, at_least: 1}
always: [dry_run_runs_nothing]
