# Queued items survive a crash of the process. They may be delivered twice.
include: ../embedded/store.inc.yaml
cluster:
  config:
    directory: ..
    run: [python3, -m, persist-queue.persist_queue_driver]
workload: {model: queue}
allow: [{reason: duplicate_items}]
