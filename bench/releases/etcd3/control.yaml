# Wrong on purpose: each node has its own election.
version: 2
include: system.inc.yaml
cluster:
  config: {env: {ELECTION: $(MUSTER_NODE)}}
