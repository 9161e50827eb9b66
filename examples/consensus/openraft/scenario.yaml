version: 2
name: openraft
include: ../consensus.inc.yaml
parameters:
  known_breaks: raft_only_voters_campaign.transfer  # by design; see README.md
cluster:
  config: {run: [openraft-node]}
