# Wrong on purpose: the stream has one copy, in memory.
version: 2
include: system.inc.yaml
cluster:
  config: {env: {STORAGE: memory, REPLICAS: 1}}
duration: 20s
workload: {until: 14s, settle: 1s}
fuzz: {from: 3s, until: 10s}
timeline:
  - {at: 4s, crash: nats, disk: cached, for: 1s}
