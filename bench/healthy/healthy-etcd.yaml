# Three etcd nodes with clients, under the default faults.
version: 2
include: ../../examples/servers/etcd.inc.yaml
duration: 15s
cluster:
  nodes: [client1, client2, client3]
  config: {run: [python3, etcd_client.py], directory: ../../examples/servers}
tolerates: {etcd: 1}
workload: {model: register, clients: [client1, client2, client3], every: 200ms..600ms}
