cluster:
  groups:
    etcd:
      run: [etcd, --data-dir=$(MUSTER_STATE)/data, "--listen-client-urls=http://0.0.0.0:2379",
            "--advertise-client-urls=http://etcd:2379"]
      ready: {output: ready to serve client requests}
