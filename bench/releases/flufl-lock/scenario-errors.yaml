# Only a volume with a single node has power failures and disk errors.
version: 2
include: system.inc.yaml
cluster: {nodes: 1}
fuzz: {often: [crash, crash_torn, stop, disk_full, disk_error, disk_read_only], without: [others]}
