# A committed row survives, and the database opens again.
include: ../embedded/store.inc.yaml
cluster:
  config:
    run: [node, duckdb_driver.js]
workload: {operations: {add: 12, read: 1}}
