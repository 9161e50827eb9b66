version: 2
include: ../../../examples/consensus/openraft/scenario.yaml
