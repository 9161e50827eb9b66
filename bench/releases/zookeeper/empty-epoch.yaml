# A follower stores the leader's snapshot, and only then its epoch. loadDataBase bridges a crash
# between the two by reading currentEpoch.tmp, but that is empty at first. The server cannot start.
version: 2
include: ../../fuzz-rates/zookeeper.yaml
duration: 22s
seeds: 2
timeline:
  - {at: 1s, pause: n3, for: 4s}
  - {at: 7s, crash: n2, for: 10s}
  - {after: 17s, when: file.created, path: '*/currentEpoch.tmp', of: n2, crash: n2, disk: cached, for: 1s}
expect_failure: service_runs
