# Each commit is a checkpoint, and bypasses the write-ahead log.
version: 2
include: system.inc.yaml
cluster: {config: {env: {THRESHOLD: 16KB}}}
