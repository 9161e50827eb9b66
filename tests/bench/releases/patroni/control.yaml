# Wrong on purpose: replication is asynchronous.
version: 1
include: system.inc.yaml
cluster:
  groups:
    pg: {env: {SYNCHRONOUS: "false"}}
