# Shows that the workload reaches each event, and that a member recovers from a power failure.
version: 2
include: system.inc.yaml
seeds: 2
timeline:
  - {at: 19s, crash: etcd2, for: 8s}
expect:
  - {event: snapshot_taken}
  - {event: snapshot_installed}
  - {event: wal_purged}
  - {event: promoted}
  - {event: transferred}
  - {event: removed}
  - {event: defragmented}
  - {event: node_ready, of: etcd2, count: 2}
