# Power failures together with disk errors.
version: 2
include: system.inc.yaml
cluster: {config: {run: [node, updates.js], env: {COMPACT: 1}}}
fuzz:
  often: [crash, crash_torn, stop, stall, disk_full, disk_error, disk_read_only]
  without: [others]
