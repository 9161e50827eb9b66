# Wrong on purpose: the write-ahead log is removed at each start.
version: 2
include: system.inc.yaml
cluster: {config: {run: [sh, -c, 'rm -f ~/items.db.wal; exec node duckdb_driver.js']}}
fuzz: {often: [crash], without: [others], from: 1s}  # avoids the kept findings
