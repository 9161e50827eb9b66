# A leader was told of a dry run, and was away when its successor was told that it is over. It leads
# again: the later word counts, though its own disk has another.
include: orders.inc.yaml
name: word-of-a-later-leader
description: R16, of two words said to leaders the later leader's counts
tags: [orders, dry-run, handover, crash, operator]
timeline:
  - {at: 20s, dry_run: true, on: leader}
  - {at: 40s, for: 40s, crash: leader, as: old}
  - {at: 70s, dry_run: false, on: leader}
  - {at: 2m, switchover: old}
expect:
  - {at: 70s, target: modes, accepted: 0}
  - {at: 150s, leader: old}
  - {at: 150s, state: {dry_run: "off"}, of: old}
  - {target: modes, at_least: 4}
always: [dry_run_runs_nothing]
