version: 2
include: ../../../examples/consensus/dragonboat/scenario.yaml
