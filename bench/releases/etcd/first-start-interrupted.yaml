# A member that dies just after it creates its WAL restarts without any members, and never gets ready.
# This is https://github.com/etcd-io/etcd/issues/12578.
version: 2
duration: 30s
cluster:
  process: command
  nodes: 1
  config:
    run: [etcd, --data-dir=$(MUSTER_STATE)/data]
    ready: {output: ready to serve client requests}
timeline:
  - {when: file.renamed, path: member/wal, for: 1s, crash: n1, disk: cached}
expect_failure: service_runs
