# n3 times out while it is no voter, and is added again. When the leader crashes, n3 keeps following it.
version: 2
include:
  - ../../../examples/consensus/hashicorp-raft/scenario.yaml
  - ../scripted-requests.inc.yaml
seeds: 1..3
parameters:
  requests: n == 20 and remove("n3") or n == 55 and add("n3")
timeline:
  - {at: 300ms, pause: n3, for: 1500ms}
  - {at: 4s, partition: [[n3], [n1, n2]], for: 2s}
  - {at: 10s, crash: leader, until_progress: true}
