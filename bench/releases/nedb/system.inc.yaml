# An inserted document survives a restart and, once compacted, a power failure.
include: ../embedded/store.inc.yaml
cluster:
  config:
    run: [node, nedb_driver.js]
    # With fewer documents, one torn line would exceed the documented corruptAlertThreshold.
    setup: [sh, -c, 'seq -f ''{"_id":"%g"}'' 100 >~/items.db']
workload: {operations: {add: 12, read: 1}}
