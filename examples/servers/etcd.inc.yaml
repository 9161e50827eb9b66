# Three etcd nodes, etcd1 to etcd3 (Debian: etcd-server). Workers get ETCD_ENDPOINTS.
cluster:
  process: command
  config:
    time: virtual
    env: {ETCD_ENDPOINTS: "http://etcd1:2379,http://etcd2:2379,http://etcd3:2379"}
  groups:
    etcd:
      nodes: 3
      run:
        - sh
        - -c
        - |
          for n in $MUSTER_PEERS; do peers=$peers$comma$n=http://$n:2380 comma=,; done
          exec etcd --name "$MUSTER_NODE" --data-dir "$MUSTER_STATE/data" \
            --initial-cluster "$peers" --initial-advertise-peer-urls "http://$MUSTER_NODE:2380" \
            --advertise-client-urls "http://$MUSTER_NODE:2379" \
            --listen-peer-urls http://0.0.0.0:2380 --listen-client-urls http://0.0.0.0:2379
      ready: {output: ready to serve client requests}
