# A follower is killed before it renames a new log segment, and again just after it has redone that.
# The commit index must not change in between, so a few seeds pass.
version: 2
include: ../scenario.yaml
seeds: 1..4
parameters:
  request: 'context.node == context.leader and {f = "write", key = "k1", value = id} or {f = "read", key = "k1"}'
workload: {vary: false, concurrency: 1, every: 1ms..200ms, when: null, until: 8s}
timeline:
  - {at: 2s, name: follower, as: victim}
  - {after: 2s, when: file.synced, path: wal/*.tmp, of: victim, crash: victim, disk: cached, for: 10ms}
  - {after: 2s, when: file.renamed, path: wal/*.wal, of: victim, crash: victim, disk: cached, for: 70ms}
lenient: true
expect_failure: {service_runs: sometimes}
