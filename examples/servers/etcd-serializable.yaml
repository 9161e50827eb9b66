# A member answers serializable reads from its own state: `muster fuzz` finds a stale one.
version: 2
include: etcd.inc.yaml
duration: 15s
cluster:
  nodes: [client1, client2, client3]
  config:
    run: [python3, etcd_client.py, --serializable]
workload: {model: register, clients: [client1, client2, client3], every: 200ms..600ms}
fuzz: {often: [partition], without: [others]}
