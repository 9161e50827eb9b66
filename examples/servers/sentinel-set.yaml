# Redis replicates asynchronously: `muster fuzz` finds a failover that loses acknowledged writes.
version: 2
include: redis-sentinel.inc.yaml
duration: 30s
cluster:
  nodes: [client]
  config:
    run: [python3, sentinel_client.py]
tolerates: {redis: 1, sentinel: 1}
workload: {model: set, clients: [client], operations: {add: 1}, every: 100ms..300ms}
fuzz: {often: [partition], without: [others]}
