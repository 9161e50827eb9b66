# Everybody is told of a dry run, and everybody crashes. The config knows nothing of it; the disks do.
include: orders.inc.yaml
name: dry-run-outlives-everybody
description: R16, a dry run survives the restart of all members
tags: [orders, dry-run, crash]
timeline:
  - {at: 20s, dry_run: true}
  - {at: 50s, for: 3s, crash: all}
  - {at: 2m, dry_run: false}
expect:
  - {by: 21s, event: orders_kept, count: 3}
  - {at: 2m, target: modes, accepted: 0}
  - {by: 2m, after: 60s, result: skipped_dry_run, action: safe_mode, at_least: 1}
  - {target: modes, at_least: 1}
always: [dry_run_runs_nothing]
