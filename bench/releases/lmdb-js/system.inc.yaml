# A flushed write survives, and the database opens again.
include: ../embedded/store.inc.yaml
cluster:
  config:
    run: [node, lmdb_js_driver.js]
workload: {operations: {add: 12, read: 1}}
