# The leader restarts after several snapshots in one term.
version: 2
include:
  - ../../../examples/consensus/hashicorp-raft/scenario.yaml
  - ../scripted-requests.inc.yaml
seeds: 1..3
parameters:
  requests: n <= 50 and write(id)
timeline:
  - {at: 7s, crash: leader, for: 100ms}
