include: redis-faults.inc.yaml
cluster: {nodes: 3, configs: {witness: {witness: true, while_leading: null}}}
timeline:
  - {at: 0s, crash: n3}
  - {at: 0s, restart: n3, config: witness}
fuzz: {without: [restart]}
