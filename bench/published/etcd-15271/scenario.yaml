# The revisions of one watch stream rise.
version: 2
include: ../../../examples/servers/etcd.inc.yaml
duration: 20s
cluster:
  nodes: [client]
  config:
    run: [python3, member_watcher.py]
    events: {watched: '^(\w+) sent revision (\d+) after (\d+)$'}
  groups:
    etcd:
      run: [etcd, --config-file, /etc/etcd.yaml]
      files:
        /etc/etcd.yaml:
          text: |
            name: $(MUSTER_NODE)
            data-dir: $(MUSTER_STATE)/data
            initial-cluster: $(MUSTER_PEERS:%=http://%:2380)
            initial-advertise-peer-urls: http://$(MUSTER_NODE):2380
            advertise-client-urls: http://$(MUSTER_NODE):2379
            listen-peer-urls: http://0.0.0.0:2380
            listen-client-urls: http://0.0.0.0:2379
            enable-grpc-gateway: true
            # The log is as short as in the consensus suite. 3.4 and 3.5 name the second key differently.
            snapshot-count: 10
            SnapshotCatchUpEntries: 5
            experimental-snapshot-catch-up-entries: 5
  script: |
    always("watches_advance", function(e)
      if e.event ~= "watched" then return end
      return e[2] > e[3], ("a watch on %s went from revision %d to %d"):format(e[1], e[3], e[2])
    end)
always: [watches_advance]
