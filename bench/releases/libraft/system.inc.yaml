include: ../replicated-log.inc.yaml
duration: 40s
cluster:
  config:
    run: [raft-replica, $(MUSTER_STATE), $(MUSTER_INDEX), "n1:7000", "n2:7000", "n3:7000"]
fuzz:  # scenario-errors.yaml and scenario-silent.yaml have the other faults
  often: [crash, crash_torn, stop, pause, slow, stall, partition, partition_one_way, link, reset,
          clock_drift, clock_wall, disk_slow]
  without: [others]
  until: 15s
