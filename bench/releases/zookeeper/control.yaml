# Wrong on purpose: clients report an update as done although the connection was lost.
version: 2
include: system.inc.yaml
cluster:
  config: {env: {IGNORE_WRITE_ERRORS: 1}}
