version: 2
include: ../consensus.inc.yaml
cluster:
  config: {run: [openraft-node]}
