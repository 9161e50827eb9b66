# Wrong on purpose: the nodes do not know each other.
version: 2
include: system.inc.yaml
cluster:
  config:
    run: [python3, replica.py, "$(MUSTER_NODE):7000", "$(MUSTER_NODE):7000"]
