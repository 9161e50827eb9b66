# A candidate erases its vote when it wins. After a restart, it is free to vote again in that term.
version: 2
include:
  - ../../../examples/consensus/etcd-raft/scenario.yaml
  - ../scripted-requests.inc.yaml
seeds: 1..3
parameters:
  requests: n <= 5 and write(id)
timeline:
  - {at: 3s, crash: leader, for: 100ms}
