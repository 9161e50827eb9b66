# The file has either its old or its new content.
include: ../embedded/store.inc.yaml
cluster:
  config:
    run: [node, write_file_atomic_driver.js]
workload: {operations: {add: 12, read: 1}}
