version: 2
include: ../embedded/store.inc.yaml
disk: {model: durable}
cluster:
  nodes: 2
  config:
    directory: ..
    run: [python3, -m, python-diskcache.deque_driver]
    mounts: {/shared: {volume: deque}}
workload: {model: queue}
