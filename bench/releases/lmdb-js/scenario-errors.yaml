version: 2
include: system.inc.yaml
fuzz: {faults: [crash, crash_torn, stop, disk_full, disk_error, disk_read_only]}
