# A member always starts again from its own data directory (service_runs), and writes resume.
version: 2
duration: 30s
allow: [{reason: child_crash}, {reason: dead_thread}]
cluster:
  process: command
  nodes: [writer]
  config: {time: virtual, run: [python3, steady_writer.py], events: {written: ^written},
           resolver: hosts, tcp: ideal, root: shared, port: auto, slow_stop: fail}
  groups:
    etcd:
      nodes: 3
      run:
        - sh
        - -c
        - >-
          exec etcd --name $MUSTER_NODE --data-dir $MUSTER_STATE/db --snapshot-count 10
          --initial-cluster etcd1=http://etcd1:2380,etcd2=http://etcd2:2380,etcd3=http://etcd3:2380
          --initial-advertise-peer-urls http://$MUSTER_NODE:2380 --listen-peer-urls http://0.0.0.0:2380
          --advertise-client-urls http://$MUSTER_NODE:2379 --listen-client-urls http://0.0.0.0:2379
      ready: {port: 2379}
      root: shared
      port: auto
      slow_stop: fail
  script: |
    eventually("writes_resume", function(e) return e.event == "written" end)
disk: {model: durable}
eventually: [writes_resume]
