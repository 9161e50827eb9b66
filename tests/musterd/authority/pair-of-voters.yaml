include: redis-faults.inc.yaml
cluster: {nodes: 2, config: {authority: voters}}
