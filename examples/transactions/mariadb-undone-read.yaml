# Without a binary log, readers see a commit before it is durable, and a crash can undo it.
version: 2
include: mariadb.yaml
parameters: {SNAPSHOT: 1, BINLOG: skip-log-bin}
seeds: 1
workload: {from: 2s, until: 2.5s, concurrency: 32, every: 1ms..400ms}
timeline:
  - {at: 2s, disk: slow, of: db, for: 1s}
  - {at: 2.9s, crash: db, for: 200ms}
expect_failure: isolation
