# The leader has a dry run on its disk and dies; its successor is told that the dry run is over. The old leader is back, is
# told of a dry run once more, and dies before it can say that this is on its disk. So the older word comes back, which is over.
# `dry_run_runs_nothing` took the older word for the newer one. Found by muster fuzz.
version: 2
name: dry-run-told-again-and-crashed
description: what no member said it has kept may be lost in a crash
seeds: 1..20
duration: 120s
cluster:
  nodes: 3
  config:
    phases: {NOMINAL_OPS: {}, PAYLOAD_OPS: {}}
    transitions: {NOMINAL_OPS: [PAYLOAD_OPS]}
health: {n3: [{at: 85s, failed_components: 2}]}
timeline:
  - {at: 16s, dry_run: true}
  - {at: 18s, for: 20s, crash: leader, as: old}
  - {at: 37s, dry_run: false}
  - {at: 40s, dry_run: true, on: old}
  - {at: 40001ms, for: 300ms, crash: old}
  - {at: 70s, switchover: old, optional: true}
expect:
  - {at: 84s, leader: old}
