# Wrong on purpose: members answer reads from their own state.
version: 1
include: system.inc.yaml
cluster:
  config:
    run: [python3, ../../../../examples/servers/etcd_client.py, --serializable]
