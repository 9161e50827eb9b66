# Wrong on purpose: the leader acknowledges a record before it is replicated.
# Writes continue after the partition, and reuse the offsets of the lost records.
version: 2
include: system.inc.yaml
cluster:
  config: {env: {ACKS: 1}}
timeline:
  - {at: 4s, partition: [[kafka1], [kafka2, kafka3]], for: 9s}
duration: 26s
workload: {until: 23s, settle: 1s}
fuzz: {until: 15s}
