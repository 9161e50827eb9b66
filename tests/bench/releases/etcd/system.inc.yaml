# etcd's reads, writes and transactions are linearizable, and a term has one leader.
include: ../../../../examples/servers/etcd.inc.yaml
duration: 20s
cluster:
  nodes: [client1, client2, client3]
  config:
    run: [python3, ../../../../examples/servers/etcd_client.py]
  groups:
    etcd:
      env: {ETCD_SNAPSHOT_COUNT: 20}
      leads: {output: 'became leader at term (\d+)', term: 1, until: became follower}
workload: {model: register, clients: [client1, client2, client3], every: 100ms..400ms, timeout: 10s}
always: [linearizable, one_leader_per_epoch]
