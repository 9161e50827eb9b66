version: 2
name: openraft
include: ../consensus.inc.yaml
cluster:
  config: {run: [openraft-node]}
