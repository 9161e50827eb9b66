# Three etcd nodes and three Python clients.
version: 2
duration: 15s
allow: [{reason: child_crash}, {reason: dead_thread}]
cluster:
  process: command
  nodes: [client1, client2, client3]
  config:
    time: virtual
    run: [/usr/bin/python3, ../../examples/servers/etcd_client.py]
    resolver: hosts
    tcp: ideal
    root: shared
    port: auto
    slow_stop: fail
  groups:
    etcd:
      nodes: 3
      run:
        - sh
        - -c
        - exec etcd --name "$MUSTER_NODE" --data-dir "$MUSTER_STATE/data"
          --initial-cluster etcd1=http://etcd1:2380,etcd2=http://etcd2:2380,etcd3=http://etcd3:2380
          --initial-advertise-peer-urls "http://$MUSTER_NODE:2380" --listen-peer-urls http://0.0.0.0:2380
          --advertise-client-urls "http://$MUSTER_NODE:2379" --listen-client-urls http://0.0.0.0:2379
      ready: {output: ready to serve client requests}
      root: shared
      port: auto
      slow_stop: fail
disk: {model: durable}
workload:
  model: register
  clients: [client1, client2, client3]
  operations: {read: 3, write: 1}
  every: 100ms..300ms
