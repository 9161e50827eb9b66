# Transactions are atomic. The other scenarios cover faults during creation.
version: 2
include: system.inc.yaml
cluster: {config: {run: [node, transactions.js]}}
fuzz: {faults: [crash, crash_torn, stop, stall, disk_slow, disk_full, disk_error, disk_read_only], from: 300ms}
