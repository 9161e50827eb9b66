# An isolated leader stores a write and crashes. The others commit different entries. On its return, a
# heartbeat arrives before the entries that replace that write.
version: 2
include:
  - ../../../examples/consensus/hashicorp-raft/scenario.yaml
  - ../scripted-requests.inc.yaml
seeds: 2..40
parameters:
  requests: n <= 40 and write(id)
cluster:
  config:
    env: {SNAPSHOT_ENTRIES: 100}
timeline:
  - {at: 3s, name: leader, as: old}
  - {at: 3s, partition: [[leader], [all]], for: 500ms}
  - {at: 3400ms, crash: old, disk: cached, for: 5s}
