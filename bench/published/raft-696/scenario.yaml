version: 2
include: ../../../examples/consensus/hashicorp-raft/scenario.yaml
