version: 2
include: system.inc.yaml
fuzz: {often: [crash, crash_torn, stop, disk_full, disk_error, disk_read_only], without: [others]}
