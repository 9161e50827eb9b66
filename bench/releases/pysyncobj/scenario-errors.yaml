version: 2
include: system.inc.yaml
cluster:
  config: {leads: null}  # scenario.yaml checks terms
disk: {model: linux}
fuzz:
  often: [stop, partition, disk_slow, disk_full, disk_error, disk_read_only]
  without: [others]
