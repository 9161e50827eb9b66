# n2 is killed before it renames a new log segment, and again just after it has redone that. The
# commit index must not change in between, so another build may need another seed.
version: 2
include: ../scenario.yaml
seeds: 1000129
workload: {vary: false, concurrency: 3, every: 1ms..600ms, when: null}
schedule:
  - {at: 2.645s, seed: 1000147}
timeline:
  - {after: 2.645647s, when: file.synced, path: state/wal, of: n2, crash: n2, disk: cached, for: 35.328ms}
  - {after: 5.955105s, when: file.synced, path: wal/*.tmp, of: n2, crash: n2, disk: cached, for: 38.956ms}
  - {after: 7.609835s, when: file.renamed, path: wal/*.wal, of: n2, crash: n2, disk: cached, for: 69.637ms}
lenient: true
expect_failure: service_runs
