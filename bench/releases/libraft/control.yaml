# Wrong on purpose: the log is kept in memory.
version: 2
include: system.inc.yaml
cluster:
  config:
    run: [raft-replica, /dev/shm, $(MUSTER_INDEX), "n1:7000", "n2:7000", "n3:7000"]
timeline:
  - {at: 5s, for: 1s, crash: all}
