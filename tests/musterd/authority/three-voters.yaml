include: redis-faults.inc.yaml
cluster: {nodes: 3}
