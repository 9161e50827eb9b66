# etcd is linearizable under partitions: `muster fuzz etcd-register.yaml` finds nothing.
version: 2
include: etcd.inc.yaml
duration: 15s
cluster:
  nodes: [client1, client2, client3]
  config:
    run: [python3, etcd_client.py]
tolerates: {etcd: 1}
workload: {model: register, clients: [client1, client2, client3], every: 200ms..600ms}
fuzz: {often: [partition], without: [others]}
