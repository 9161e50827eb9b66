version: 2
include: ../../../examples/servers/etcd.inc.yaml
duration: 15s
allow: [{reason: child_crash}, {reason: dead_thread}]
cluster:
  nodes: [client1, client2, client3]
  config:
    run: [python3, ../../../examples/servers/etcd_client.py]
    resolver: hosts
    tcp: ideal
    root: shared
    port: auto
    slow_stop: fail
  groups:
    etcd:
      leads: {output: 'became leader at term (\d+)', term: 1, until: became follower}
      root: shared
      port: auto
      slow_stop: fail
disk: {model: durable}
workload:
  model: register
  clients: [client1, client2, client3]
  operations: {read: 3, write: 1}
  every: 100ms..300ms
