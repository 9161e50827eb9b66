# Values stay in SQLite, which syncs each commit, so they also survive a power failure.
version: 2
include: system.inc.yaml
cluster:
  config:
    env: {PADDING: 5000}
    setup: [python3, -c, 'import diskcache; diskcache.Cache("/shared/index", sqlite_synchronous=2)']
fuzz:
  often: [crash, crash_torn, stop, stall, disk_slow, disk_full, disk_error, disk_read_only]
  without: [others]
