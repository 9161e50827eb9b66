version: 2
include: ../../../examples/consensus/hashicorp-raft/scenario.yaml
cluster:
  config:
    leads: {output: '^leader (\d+)$'}  # this release does not log the term
