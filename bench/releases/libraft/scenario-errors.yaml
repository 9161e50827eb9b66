version: 2
include: system.inc.yaml
cluster:
  config: {restart_after: 1s}  # a node may refuse to start on a failing disk
always: [no_fatal_signal]
fuzz: {often: [crash, stop, partition, disk_full, disk_error, disk_read_only], without: [others]}
