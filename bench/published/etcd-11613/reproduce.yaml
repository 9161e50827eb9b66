timeline:  # the next defragmentation reuses db.tmp, and the next start loads its leases
  - {when: file.synced, path: 'db.tmp*', nth: 3, crash: etcd, disk: cached, for: 1s}
  - {at: 18s, stop: etcd, for: 1s}
