version: 2
include: system.inc.yaml
cluster: {config: {run: [python3, -m, persist-queue.sqlite_queue]}}
fuzz:
  often: [crash, crash_torn, stop, stall, disk_slow, disk_full, disk_error, disk_read_only]
  without: [others]
