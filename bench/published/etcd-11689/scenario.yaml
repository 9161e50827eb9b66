# All members store a write under the same revision, also while they are upgraded one by one.
version: 2
duration: 30s
allow: [{reason: child_crash}, {reason: dead_thread}]
cluster:
  process: command
  nodes: [etcd1, etcd2, etcd3]
  config:
    time: virtual
    env: {ETCD: etcd}
    run:
      - sh
      - -c
      - >-
        exec $ETCD --name $MUSTER_NODE --data-dir $MUSTER_STATE/db
        --initial-cluster etcd1=http://etcd1:2380,etcd2=http://etcd2:2380,etcd3=http://etcd3:2380
        --initial-advertise-peer-urls http://$MUSTER_NODE:2380 --listen-peer-urls http://0.0.0.0:2380
        --advertise-client-urls http://$MUSTER_NODE:2379 --listen-client-urls http://0.0.0.0:2379
    ready: {port: 2379}
    after: []
    resolver: hosts
    tcp: ideal
    root: shared
    port: auto
    slow_stop: fail
  configs:
    upgraded: {env: {ETCD: etcd-new}}
  groups:
    client:
      run: [sh, -c, 'sleep 3; exec python3 lease_writer.py']
      events: {stored: '(\w+) has (\w+) at revision (\d+)'}
      root: shared
      port: auto
      slow_stop: fail
  script: |
    local revision = {}
    always("same_revisions", function(e)
      if e.event ~= "stored" then return end
      revision[e[2]] = revision[e[2]] or e[3]
      return revision[e[2]] == e[3], e[1] .. " has revision " .. e[3] .. " for a write that another has at " .. revision[e[2]]
    end)
disk: {model: durable}
always: [same_revisions]
fuzz: {often: [restart]}
