seeds: 4..4  # here the compaction at revision 22 has one full batch, which ends with a deletion
timeline:
  - {when: wrote, nth: 21, then: 60ms, crash: etcd, for: 1s}
