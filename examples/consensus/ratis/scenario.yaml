version: 2
name: ratis
include: ../consensus.inc.yaml
cluster:
  config: {run: [ratis-node]}
