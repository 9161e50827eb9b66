# While n3 is down, it is demoted, a snapshot is taken, and it is promoted. Then the majority needs it.
version: 2
include:
  - ../../../examples/consensus/etcd-raft/scenario.yaml
  - ../scripted-requests.inc.yaml
seeds: 1..3
parameters:
  requests: n == 2 and remove("n3") or n <= 10 and write(id) or n == 12 and add("n3")
timeline:
  - {at: 300ms, crash: n3, for: 5s}
  - {at: 5300ms, crash: leader, until_progress: true}
