# Wrong on purpose: the stream has one copy, in memory.
version: 1
include: system.inc.yaml
cluster:
  config: {env: {STORAGE: memory, REPLICAS: 1}}
