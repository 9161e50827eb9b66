# Operations and transactions on an Index are atomic, also across processes.
include: ../embedded/store.inc.yaml
cluster:
  config:
    directory: ..
    run: [python3, -m, python-diskcache.diskcache_driver]
    mounts: {/shared: {volume: index}}
workload: {model: kv, keys: 2}
