# The directory sync fails while a follower saves the leader's snapshot.
version: 2
include: system.inc.yaml
timeline:
  - {at: 3s, for: 10s, stop: n1}
  - {after: 13s, when: file.created, of: n1, path: 'snapshot-*', for: 100ms, disk: error, on: n1, fails: syncs}
expect_failure: replicas_progress
