# Wrong on purpose: replication is asynchronous.
version: 2
include: system.inc.yaml
cluster:
  groups:
    pg: {env: {SYNCHRONOUS: "false"}}
