include: [../holders.inc.yaml, sole-etcd.inc.yaml]
duration: 50s
cluster:
  config:
    run: [node, campaigner.js, "http://etcd:2379"]
    events: {alive: '^alive (\w+)'}
