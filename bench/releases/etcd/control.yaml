# Wrong on purpose: members answer reads from their own state.
version: 2
include: system.inc.yaml
cluster:
  config:
    run: [python3, ../../../examples/servers/etcd_client.py, --serializable]
duration: 10s
workload: {operations: {read: 4, write: 1}}
timeline:
  - {at: 4s, partition: [[etcd1], [etcd2, etcd3]], for: 4s}
