version: 1
include: ../../../../examples/servers/etcd.inc.yaml
duration: 15s
cluster:
  nodes: [client1, client2, client3]
  config:
    run: [python3, ../../../../examples/servers/etcd_client.py]
  groups:
    etcd:
      leads: {output: 'became leader at term (\d+)', term: 1, until: became follower}
workload:
  model: register
  clients: [client1, client2, client3]
  operations: {read: 3, write: 1}
  every: 100ms..300ms
