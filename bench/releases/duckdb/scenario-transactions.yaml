# Transactions are atomic. The other scenarios cover faults during creation.
version: 2
include: system.inc.yaml
cluster: {config: {run: [node, transactions.js]}}
fuzz:
  often: [crash, crash_torn, stop, stall, disk_slow, disk_full, disk_error, disk_read_only]
  without: [others]
  from: 300ms
