timeline:  # the others forget the log that etcd3 lacks, and it dies while it installs their snapshot
  - {at: 4s, for: 12s, crash: etcd3}
  - {at: 11s, for: 100ms, crash: [etcd1, etcd2], disk: cached}
  - {when: file.renamed, path: "*.snap.db", of: etcd3, then: 500us, for: 1s, crash: etcd3, disk: cached}
